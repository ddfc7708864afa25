package io.namesrv.server.observe.doctor;

import java.util.List;

/**
 * A problem of one object. All texts can contain names from peers.
 *
 * @param object the name of the topic, broker group or setting; {@code checksSilenced} refers to this name
 * @param affected the other topics, brokers or name servers that are involved; can be truncated
 * @param commands the shell commands that fix the problem; empty if no command can
 */
public record Finding(String object, String cause, List<String> affected, List<String> commands) {
    public Finding {
        affected = affected.stream().limit(Findings.LIMIT).toList();
        commands = commands.stream().limit(Findings.LIMIT).toList();
    }
}
