package io.namesrv.server.peer.directory;

import io.namesrv.remoting.json.JsonReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What has happened recently to a broker group at a name server. Each map goes from a broker's address to the
 * milliseconds since an event. Unlike timestamps, such ages need no synchronized clocks.
 *
 * @param queueChanges a counter of the changes to the group's queues
 * @param drainAgeMillis the time since the group's drain last began or ended; {@link Long#MAX_VALUE} if unknown
 * @param drainChange the {@link DrainChange.Kind} of the last drain change, by name
 * @param silentMillis the time since the last heartbeat of each registered member
 * @param removedMillis the time since the removal of each removed member, or since its last heartbeat if it was
 *     evicted. Unknown times are omitted.
 * @param probedMillis the time since the master last responded to a probe; empty unless the server probes the master
 * @param unresponsive the addresses of the members that do not respond
 * @param shutDownMillis the time since each lost member shut down
 * @param outOfServiceMillis the time since the last contact of each member that was lost while its group was out of service
 * @param failedMasters the addresses of the masters that were lost unexpectedly
 */
public record GroupActivity(
        long queueChanges,
        long drainAgeMillis,
        String drainChange,
        Map<String, Long> silentMillis,
        Map<String, Long> removedMillis,
        Map<String, Long> probedMillis,
        List<String> unresponsive,
        Map<String, Long> shutDownMillis,
        Map<String, Long> outOfServiceMillis,
        List<String> failedMasters) {

    private static final int DEPTH_MAX = 8;

    static final GroupActivity UNKNOWN = new GroupActivity(
            0, Long.MAX_VALUE, "", Map.of(), Map.of(), Map.of(), List.of(), Map.of(), Map.of(), List.of());

    /**
     * Decodes a peer's response into a map from group name to activity. Returns an empty map if the peer is too old to
     * know the activity query, and has sent its cluster list instead.
     */
    static Map<String, GroupActivity> decode(byte[] body) {
        Map<String, GroupActivity> groups = new HashMap<>();
        JsonReader json = new JsonReader(body, DEPTH_MAX);
        json.beginObject();
        while (json.nextNonNullMember()) {
            String name = json.name();
            read(json).ifPresent(activity -> groups.put(name, activity));
        }
        return groups;
    }

    private static Optional<GroupActivity> read(JsonReader json) {
        OptionalLong queueChanges = OptionalLong.empty();
        long drainAgeMillis = Long.MAX_VALUE;
        String drainChange = "";
        Map<String, Long> silentMillis = Map.of();
        Map<String, Long> removedMillis = Map.of();
        Map<String, Long> probedMillis = Map.of();
        List<String> unresponsive = List.of();
        Map<String, Long> shutDownMillis = Map.of();
        Map<String, Long> outOfServiceMillis = Map.of();
        List<String> failedMasters = List.of();
        json.beginObject();
        while (json.nextNonNullMember()) {
            switch (json.name()) {
                case "queueChanges" -> queueChanges = OptionalLong.of(json.longValue());
                case "drainAgeMillis" -> drainAgeMillis = json.longValue();
                case "drainChange" -> drainChange = json.string();
                case "silentMillis" -> silentMillis = readAges(json);
                case "removedMillis" -> removedMillis = readAges(json);
                case "probedMillis" -> probedMillis = readAges(json);
                case "unresponsive" -> unresponsive = readAddresses(json);
                case "shutDownMillis" -> shutDownMillis = readAges(json);
                case "outOfServiceMillis" -> outOfServiceMillis = readAges(json);
                case "failedMasters" -> failedMasters = readAddresses(json);
                default -> json.skip();
            }
        }
        if (queueChanges.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new GroupActivity(
                queueChanges.getAsLong(),
                drainAgeMillis,
                drainChange,
                silentMillis,
                removedMillis,
                probedMillis,
                unresponsive,
                shutDownMillis,
                outOfServiceMillis,
                failedMasters));
    }

    private static Map<String, Long> readAges(JsonReader json) {
        Map<String, Long> ages = new HashMap<>();
        json.beginObject();
        while (json.nextNonNullMember()) {
            ages.put(json.name(), json.longValue());
        }
        return ages;
    }

    private static List<String> readAddresses(JsonReader json) {
        List<String> addresses = new ArrayList<>();
        json.beginArray();
        while (json.nextNonNullElement()) {
            addresses.add(json.string());
        }
        return addresses;
    }
}
