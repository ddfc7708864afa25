package io.namesrv.server.peer.repair;

import io.namesrv.server.route.kv.KeyTimes;
import io.namesrv.server.route.kv.KeyTimes.QualifiedKey;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** The key/value settings of one server, with the times of their last changes. */
record KeyValues(SortedMap<QualifiedKey, String> values, KeyTimes times) {
    /** Returns the keys that have a value or a recorded deletion. */
    SortedSet<QualifiedKey> keys() {
        SortedSet<QualifiedKey> keys = new TreeSet<>(values.keySet());
        keys.addAll(times.recorded().keySet());
        return keys;
    }
}
