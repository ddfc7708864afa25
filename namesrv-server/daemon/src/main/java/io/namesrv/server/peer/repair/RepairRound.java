package io.namesrv.server.peer.repair;

import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.peer.repair.SyncReport.SyncedBroker;
import io.namesrv.server.peer.repair.SyncReport.SyncedDrain;
import io.namesrv.server.peer.repair.SyncReport.SyncedKey;
import io.namesrv.server.route.kv.KeyTimes.QualifiedKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One round of loading from peers, with its results so far. Not thread-safe. */
final class RepairRound {
    /** What a round may change. */
    enum Mode {
        /** Updates the restored routes at startup, and adds missing brokers. */
        START,
        /** Only keeps the borrowed brokers up to date. */
        RENEW,
        /** Like {@link #RENEW}, but also borrows missing brokers. Used if {@code repairFromPeers} is on. */
        AUTOMATIC,
        /** Changes nothing, and reports what {@link #COMMAND} would do. */
        DRY_RUN,
        /** Adds missing brokers, drains and keys, for {@code mqnamesrv sync}. */
        COMMAND;

        boolean isRequested() {
            return this == DRY_RUN || this == COMMAND;
        }
    }

    /** Work that reads from a peer. */
    interface Transfer {
        void run() throws IOException;
    }

    private static final int NOTES_MAX = 100;

    final Mode mode;
    final String author;
    final PeerReader reader;
    final List<SyncedBroker> brokers = new ArrayList<>();
    final List<SyncedDrain> drains = new ArrayList<>();
    final List<SyncedKey> keyValues = new ArrayList<>();
    final Set<String> skipped = new LinkedHashSet<>();
    final Set<String> failures = new LinkedHashSet<>();

    /** The key/value settings added so far in this round. Tracked here because a dry run does not store them. */
    final Map<QualifiedKey, String> addedValues = new HashMap<>();

    RepairRound(Mode mode, String author, PeerReader reader) {
        this.mode = mode;
        this.author = author;
        this.reader = reader;
    }

    /** Runs a transfer, and records its failure. An invalid response of one peer must not end the round. */
    void attempt(PeerView peer, Transfer transfer) {
        try {
            transfer.run();
        } catch (IOException | RuntimeException e) {
            failed(peer, e.getMessage());
        }
    }

    void failed(PeerView peer, @Nullable String reason) {
        failures.add("peer " + peer.address() + ": " + reason);
    }

    /** Returns the author that events show for a change that was copied from a peer. */
    static String authorOf(PeerView peer) {
        return "peer " + peer.address();
    }

    static String drainEndedHere(String group) {
        return "drain of " + group + ": ended here";
    }

    SyncReport report() {
        // Do not report a drain as skipped if a newer drain of the group was copied from another peer.
        drains.forEach(drain -> skipped.remove(drainEndedHere(drain.name())));
        List<String> notes = new ArrayList<>(skipped.stream().limit(NOTES_MAX).toList());
        if (skipped.size() > NOTES_MAX) {
            notes.add(skipped.size() - NOTES_MAX + " more");
        }
        return new SyncReport(mode == Mode.DRY_RUN, brokers, drains, keyValues, notes, List.copyOf(failures));
    }
}
