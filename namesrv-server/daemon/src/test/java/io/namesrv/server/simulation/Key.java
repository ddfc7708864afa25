package io.namesrv.server.simulation;

import io.namesrv.server.simulation.SimulatedGroup.Kind;

/** The name of a key/value setting. */
record Key(String namespace, String name) {
    static final Key ORDER = new Key("ORDER_TOPIC_CONFIG", "orders");
    static final String DRAINS = "WRITE_PERM_WIPED";

    /** Stands for the value of a drain, because each server stores its own text. */
    static final String DRAINED = "drained";

    /** Returns the key that marks the sticky drain of a group. */
    static Key drainOf(Kind group) {
        return new Key(DRAINS, group.name());
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
