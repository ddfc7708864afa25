package io.namesrv.server.peer.directory;

import io.namesrv.server.json.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What has happened recently to a broker group at a name server. The maps contain ages in milliseconds by address,
 * because ages do not depend on synchronized clocks.
 *
 * @param queueChanges a number that changes with the topics of the group
 * @param drainAgeMillis the time since a drain has begun or ended; {@link Long#MAX_VALUE} if unknown
 * @param drainChange the name of that {@link DrainChange.Kind}
 * @param silentMillis the last heartbeat of each registered member
 * @param removedMillis the last time at which each removed member may have been alive, if known
 * @param probedMillis the last response to a probe, if the server probes the master
 * @param unresponsive the addresses of the members that do not respond
 */
public record GroupActivity(
        long queueChanges,
        long drainAgeMillis,
        String drainChange,
        Map<String, Long> silentMillis,
        Map<String, Long> removedMillis,
        Map<String, Long> probedMillis,
        List<String> unresponsive) {

    static final GroupActivity UNKNOWN =
            new GroupActivity(0, Long.MAX_VALUE, "", Map.of(), Map.of(), Map.of(), List.of());

    /** Decodes the activity by group. Earlier releases respond with their cluster list; the result is then empty. */
    static Map<String, GroupActivity> decode(byte[] body) {
        Map<String, GroupActivity> groups = new HashMap<>();
        if (RecordJson.parse(new String(body, StandardCharsets.UTF_8)).orElse(null) instanceof Map<?, ?> json) {
            json.forEach((name, group) -> {
                if (group instanceof Map<?, ?> members && members.containsKey("queueChanges")) {
                    groups.put(String.valueOf(name), RecordJson.read(members, GroupActivity.class));
                }
            });
        }
        return groups;
    }
}
