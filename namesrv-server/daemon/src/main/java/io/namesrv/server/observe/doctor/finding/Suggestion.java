package io.namesrv.server.observe.doctor.finding;

/** The kinds of commands that checks suggest. A test runs each kind as it is printed. */
public enum Suggestion {
    DRAIN("mqnamesrv drain", true),
    UNDO_DRAIN("mqnamesrv drain", true),
    UPDATE_TOPIC("mqadmin updateTopic", false),
    UPDATE_ORDER_CONF("mqadmin updateOrderConf", true),
    SET_BROKER_IP("mqadmin updateBrokerConfig", false),
    SET_NAMESRV_ADDR("mqadmin updateBrokerConfig", false),
    SET_BROKER_PERMISSION("mqadmin updateBrokerConfig", false),
    PUT_KEY("mqadmin updateKvConfig", true),
    DELETE_KEY("mqadmin deleteKvConfig", true),
    ALIGN_SETTING("mqadmin updateNamesrvConfig", false),
    ENABLE_REPAIR("mqadmin updateNamesrvConfig", false);

    final String program;

    /** Whether the command changes each name server separately, and so needs the addresses of all. */
    final boolean needsAllServers;

    Suggestion(String program, boolean needsAllServers) {
        this.program = program;
        this.needsAllServers = needsAllServers;
    }
}
