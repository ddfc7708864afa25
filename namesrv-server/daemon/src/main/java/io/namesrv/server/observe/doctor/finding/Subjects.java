package io.namesrv.server.observe.doctor.finding;

import java.util.List;

/**
 * What a finding is about.
 *
 * @param groups all broker groups that have the problem, or whose members have it
 * @param topics the topics that have the problem; only the first if the finding omits affected names
 */
public record Subjects(List<String> groups, List<String> topics) {
    static final Subjects NONE = new Subjects(List.of(), List.of());

    Subjects shortened() {
        return new Subjects(groups, topics.stream().limit(Findings.LIMIT).toList());
    }
}
