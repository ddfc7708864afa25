package io.namesrv.server.drain;

import io.namesrv.server.json.RecordJson;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.peer.compare.ProbeFailure;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The result of removing or restoring the write permission of a broker.
 *
 * @param broker the name of the broker group
 * @param undo whether the permission was restored
 * @param undoOfLostGroup whether the permission was restored for a group that a server reports as lost
 * @param servers the servers in the order of the arguments, each under its first address
 * @param aliases for each further address of a server, its first address
 * @param lastSuccess the time at which all requests were complete; empty if every request failed
 */
public record DrainResult(
        String broker,
        boolean undo,
        boolean undoOfLostGroup,
        List<Outcome> servers,
        Map<String, String> aliases,
        Optional<Instant> lastSuccess) {

    /** How the command changed the permissions at a server. */
    public enum Change {
        /** The server removed the write permission, or restored the permissions that the broker declared. */
        AS_REQUESTED,
        /** The broker was not drained at the server, so the undo changed nothing. */
        NOT_NEEDED,
        /** The server got the plain request 327, with which Apache's servers make all topics writable. */
        ALL_TOPICS_OPENED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The result at one server.
     *
     * @param touched the number of changed topics; empty if the server rejected the request or did not respond
     * @param failure why the request failed, or why the drain will not last; empty if it was successful
     * @param reached whether the server responded to any request, even if only with an error
     * @param registered whether the broker is registered at the server
     * @param stored whether the server has stored the removal permanently, because {@code permWipeSticky} is true
     * @param writable the number of topics whose routes show the broker as writable after the change
     * @param examples some of these topics
     * @param opened the writable topics that the broker is known to declare read-only
     * @param unverified why some routes could not be read; empty if all routes were read
     */
    public record Outcome(
            String server,
            @RecordJson.Name("topics") Optional<Long> touched,
            Optional<ProbeFailure> failure,
            boolean registered,
            boolean stored,
            long writable,
            List<String> examples,
            Change change,
            TruncatedNames opened,
            @RecordJson.Name("unseen") Optional<ProbeFailure> unverified,
            @RecordJson.Omit boolean reached) {}

    /** Returns whether all servers changed the permission. */
    public boolean everywhere() {
        return servers.stream().allMatch(server -> server.touched().isPresent());
    }

    /** Returns whether at least one server responded. */
    public boolean reached() {
        return servers.stream().anyMatch(Outcome::reached);
    }

    /**
     * Returns whether at least one server knows the broker or its topics. After an undo, a server also knows the broker
     * if it has ended its stored drain, or reports it as lost.
     */
    public boolean known() {
        return undoOfLostGroup
                || servers.stream()
                        .anyMatch(server -> server.registered()
                                || server.touched().orElse(0L) > 0
                                || (undo && server.touched().isPresent() && server.change() == Change.AS_REQUESTED));
    }

    /**
     * Returns whether all servers changed the permission and at least one server knows the broker. After a removal of
     * the write permission, the result is false if any route still shows the broker as writable or could not be
     * checked, or if the drain will not last.
     */
    public boolean isSuccessful() {
        boolean maybeWritable = servers.stream()
                .anyMatch(server -> server.writable() > 0
                        || server.failure().isPresent()
                        || server.unverified().isPresent());
        return everywhere() && known() && (undo || !maybeWritable);
    }
}
