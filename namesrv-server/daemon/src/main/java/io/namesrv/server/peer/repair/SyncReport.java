package io.namesrv.server.peer.repair;

import io.namesrv.core.Plurals;
import io.namesrv.server.json.Phrase;
import java.util.List;

/**
 * What a synchronization has loaded, or would load.
 *
 * @param skipped the items of the peers that were not loaded, each with the reason
 * @param failures what could not be read or stored
 */
public record SyncReport(
        boolean dryRun,
        List<SyncedBroker> brokers,
        List<SyncedDrain> drains,
        List<SyncedKey> keyValues,
        List<String> skipped,
        List<String> failures) {

    /** A borrowed broker, with the number of topics of its group. */
    public record SyncedBroker(String cluster, String name, long id, String address, int topics, String peer) {}

    /** A drained broker group. */
    public record SyncedDrain(String name, String peer) {}

    /** A key/value setting. */
    public record SyncedKey(String namespace, String key, String peer) {}

    public boolean isEmpty() {
        return brokers.isEmpty() && drains.isEmpty() && keyValues.isEmpty();
    }

    /** Returns a text such as "2 brokers, 1 drain and 0 key/value settings". */
    public String summary() {
        return Plurals.count(brokers.size(), "broker") + ", " + Plurals.count(drains.size(), "drain") + " and "
                + Plurals.count(keyValues.size(), "key/value setting");
    }

    Phrase describeLoaded() {
        return Phrase.of(
                "{}, {} and {} loaded from peers",
                Phrase.brokers(brokers.size()),
                drains.size() == 1 ? Phrase.of("1 drain") : Phrase.of("{} drains", drains.size()),
                keyValues.size() == 1
                        ? Phrase.of("1 key/value setting")
                        : Phrase.of("{} key/value settings", keyValues.size()));
    }
}
