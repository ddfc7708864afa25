package io.namesrv.server.drain;

import java.util.List;
import java.util.Set;

/**
 * The groups that the printed undo of a drain names. An earlier drain can have another purpose, such as the retirement of a
 * group, so the undo keeps it. A repetition drains nothing new, and gets the undo of all its groups.
 *
 * @param groups the groups whose drain the undo ends
 * @param omitted the other groups of the command
 */
public record UndoScope(List<String> groups, List<String> omitted) {
    public static UndoScope of(List<String> selected, Set<String> drainedBefore) {
        List<String> added = selected.stream()
                .filter(group -> !drainedBefore.contains(group))
                .toList();
        return added.isEmpty()
                ? new UndoScope(selected, List.of())
                : new UndoScope(
                        added, selected.stream().filter(drainedBefore::contains).toList());
    }
}
