package io.namesrv.core.data;

/**
 * A conflict between an accepted registration and the existing data. It is logged for operators.
 *
 * @param subject the broker group, broker id, address or static topic that the conflict is about
 * @param before the previous value, for example the previous address of a broker id (see {@link Kind})
 * @param after the new or rejected value, for example the new address of a broker id (see {@link Kind})
 */
public record RegistrationConflict(Kind kind, String subject, String before, String after) {
    /**
     * The kind of a conflict. In each description, "Values" gives the meaning of {@code before} and {@code after}, in
     * this order.
     */
    public enum Kind {
        /** The group moved to another cluster. Values: previous cluster, new cluster. */
        GROUP_MOVED,
        /** Another address took over the broker id. Values: previous address, new address. */
        ID_TAKEN_OVER,
        /**
         * The address belonged to a broker of another group. That broker was removed. Values: previous {@code name/id},
         * new {@code name/id}.
         */
        ADDRESS_TAKEN_OVER,
        /**
         * A mapping of a static topic was ignored because it belongs to another broker. Values: broker of the mapping,
         * registering broker.
         */
        MAPPING_OF_OTHER_BROKER,
        /**
         * A mapping of a static topic was ignored because its epoch is too old. Values: current epoch, received epoch.
         */
        MAPPING_OUTDATED,
        /**
         * A broker of another group on another machine has the same address. Both stay registered. Values: {@code
         * name/id} of the other broker, and of the registering broker.
         */
        ADDRESS_SHARED
    }
}
