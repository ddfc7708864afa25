package io.namesrv.server.peer.repair;

import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.peer.repair.SyncReport.SyncedBroker;
import io.namesrv.server.peer.repair.SyncReport.SyncedDrain;
import io.namesrv.server.peer.repair.SyncReport.SyncedKey;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One round of loading from peers, with its results so far. Not thread-safe. */
final class RepairRound {
    /** What a round may change. */
    enum Mode {
        /** Corrects and completes the snapshot. */
        START,
        /** Only keeps the borrowed brokers up to date. */
        RENEW,
        AUTOMATIC,
        DRY_RUN,
        COMMAND;

        boolean isRequested() {
            return this == DRY_RUN || this == COMMAND;
        }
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

    RepairRound(Mode mode, String author, PeerReader reader) {
        this.mode = mode;
        this.author = author;
        this.reader = reader;
    }

    void failed(PeerView peer, @Nullable String reason) {
        failures.add("peer " + peer.address() + ": " + reason);
    }

    static String drainEndedHere(String group) {
        return "drain of " + group + ": ended here";
    }

    SyncReport report() {
        // One peer can have an outdated drain, and another one a newer one.
        drains.forEach(drain -> skipped.remove(drainEndedHere(drain.name())));
        List<String> notes = new ArrayList<>(skipped.stream().limit(NOTES_MAX).toList());
        if (skipped.size() > NOTES_MAX) {
            notes.add(skipped.size() - NOTES_MAX + " more");
        }
        return new SyncReport(mode == Mode.DRY_RUN, brokers, drains, keyValues, notes, List.copyOf(failures));
    }
}
