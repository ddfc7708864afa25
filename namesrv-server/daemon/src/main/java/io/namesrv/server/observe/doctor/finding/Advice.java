package io.namesrv.server.observe.doctor.finding;

import io.namesrv.remoting.netty.Capacity.Bound;
import io.namesrv.server.json.Labeled;
import java.util.List;
import java.util.Map;

/** The actions for cases in which the usual action of a check does not fit. They contain no names, as metrics show them. */
public enum Advice implements Labeled {
    END_DRAIN("End the drain when the maintenance is over."),
    RECOVER_FIRST("Keep the drain until the broker responds again."),
    GRANT_PERMISSION("Set brokerPermission of the broker back to 6 when the maintenance is over."),
    CHECK_LINK(
            "Check the link between the broker and this name server, and namesrvAddr of the broker. Do not drain the broker."),
    CHECK_LINK_OR_BORROW(
            "Check the link between the broker and this name server, and namesrvAddr of the broker. Do not drain the broker. "
                    + "The command makes this name server borrow missing brokers from its peers from now on."),
    ACCEPT_REGISTRATION("Correct the cause that the rejection names. The broker registers again within a minute."),
    CHECK_FIRST(
            "Check first whether the broker runs, and whether it can reach this name server. Start it only if it is down."),
    RESTART("Check the process and the machine of the broker, and restart it."),
    RESTART_LAST_GROUP(
            "Check the process and the machine of the broker, and restart it. Do not drain it: some topics have no other working group."),
    RESTART_OR_DRAIN(
            "Check the process and the machine of the broker, and restart it. If it stays down, the command moves producers "
                    + "to the other groups until you undo it, which changes the queue of a message key."),
    FOLLOW_OUTAGE(
            "Several groups have failed together. Follow the summary of the outage before you restart single brokers."),
    FOLLOW_OUTAGE_OR_CREATE(
            "Several groups have failed together. Follow the summary of the outage before you restart single brokers."
                    + " The command creates the topic on another group, without its messages, and changes the queue of a message key."),
    RESTORE_ELECTION(
            "Check the other members of the group, and its controller if it has one. DLedger needs a majority of its nodes."),
    AWAIT_BROKERS("Wait for the broker to register, or start it."),
    AWAIT_TABLE("Repeat this query in a minute."),
    START("Start the broker."),
    START_OR_CREATE(
            "Start the broker. If it stays down, the command creates the topic on another group. Stored messages stay on "
                    + "their broker, and the queue of a message key changes."),
    START_OR_DISMISS_EVERYWHERE("Start the broker. If it was removed on purpose, run mqnamesrv dismiss with its name on"
            + " each name server." + Advice.WITHOUT_DISMISSAL),
    RESTORE_TOPICS(Advice.RESTORE_OR_CREATE),
    RESTORE_READ_ONLY_TOPICS(
            Advice.RESTORE_OR_CREATE
                    + " This name server has seen some topics only as read-only, and does not know their declared permission, so check -p."),
    RESTORE_TOPICS_BY_HAND(
            Advice.DISMISS + "Otherwise, restore them with mqadmin at a running master. " + Advice.NEW_QUEUES_WARNING),
    DISMISS_TOPICS(
            "These topics had no queues left on this group, as at the end of a move. Run mqnamesrv dismiss --topics with the name of the group on each name server."),
    OPEN_QUEUES("Open the queues for writing, unless somebody is removing them."),
    HALF_OPEN_QUEUES(
            "Queues that are open only for reading can be half added or half removed. If a repair is running, let it finish. If you are removing them, finish as in docs/operate.md#reduce-the-queues-of-a-topic. To open them for writing, select --repair open_queues."),
    STOP_CLIENTS_OR_CREATE(Advice.STOP_OR_CREATE),
    STOP_CLIENTS_OR_CREATE_READ_ONLY(Advice.STOP_OR_CREATE
            + " The topic was read-only, but its broker may have declared it writable, so check -p."),
    ADMIT_SERVER(
            "If this name server belongs to that cluster, add its address to adminAllowCidrs there, and give the account in its conf/tools.yml the permissions READ and ADMIN. Otherwise, remove the peer from comparePeers and bootstrapPeers."),
    SERVE_ZONE(
            "Make the topics writable on a group of that zone, or restart its clients without zone mode. If a group of the zone has failed, is drained or lacks topics, its own finding has the repair. Otherwise, check rocketmq.zone of the clients."),
    CREATE_TOPIC("If the name is right, create the topic. Check that the command selects the right cluster."),
    REPLACE_MALFORMED_ORDER_CONF(
            "An order configuration is broken, and must not be copied. The command replaces it with the valid value of the other name servers. If there is no command, run mqadmin updateOrderConf with the right value."),
    CORRECT_CLIENT("Correct the name in the client. Do not create a topic with this name."),
    CORRECT_NAME("Remove the blank from brokerClusterName or brokerName, and restart the broker."),
    CORRECT_CLUSTER(
            "Give all members of the group the same brokerClusterName, without a blank or remark after it, and restart the corrected broker. Until then, the group can move to the cluster of the slave while its master is down. With enableSlaveActingMaster, the slave also acts as a master beside its live master, and can deliver delayed messages a second time."),
    CORRECT_ADDRESS(
            "Correct brokerIP1 in the file of the broker, and restart the broker. A blank or remark after the value becomes part of the address."),
    SET_BROKER_IP_BY_COMMAND(
            "Set brokerIP1 of the broker to an address that its clients can reach, and restart the broker. Run the command on the machine of the broker, but not if clients reach the broker through a published port of a container."),
    SET_BROKER_IP("Set brokerIP1 of the broker to an address that the client can reach, and restart the broker."),
    CORRECT_VIEW_RULE("Give the broker an address in addressViewsFile that the clients of this view can reach."),
    ALLOW_ADDRESS(
            "If the program is yours, add its network to the list of allowed addresses, and restart the name servers one at a time."),
    GIVE_KEYS(
            "Give the program the accessKey and secretKey of an account. If it cannot sign, list it under trusted in the accounts file, which needs no restart."),
    EXTEND_ACCOUNT("Add the permission to namesrvPerm in the accounts file, or give the program another account."),
    ENABLE_TLS("Restart the program with -Dtls.enable=true, or the name servers with -Dtls.server.mode=permissive."),
    ALLOW_TLS("Restart the name servers with -Dtls.server.mode=permissive, or the program without TLS."),
    CORRECT_TLS(
            "If client certificates are required, give the program one from a trusted authority (tls.client.certPath, tls.client.keyPath). Also check that it trusts this name server, and supports its tls.protocols and tls.ciphers."),
    SEND_PROXY_HEADER("Make the proxy send PROXY headers, or remove its address from proxyProtocolFrom and restart."),
    LIST_PROXY(
            "If the proxy is yours, add its address to proxyProtocolFrom and restart, or switch its PROXY headers off."),
    RAISE_CONNECTION_LIMIT(
            "Search mqnamesrv clients for a program that leaks connections, or raise the limit and restart."),
    ADMIT_FIRST(
            "Check first whether the broker runs. If it does, correct the cause for which its connections are rejected."),
    RAISE_FILE_LIMIT("Raise the limit of open files (LimitNOFILE or ulimit -n), and restart."),
    RAISE_HEAP(
            "Remove the connections or topics that are not needed, or raise JAVA_HEAP_SIZE or the memory of the pod, and restart."),
    RAISE_DIRECT_MEMORY("Raise -XX:MaxDirectMemorySize in JAVA_OPT_EXT, and restart.");

    /** The sentences that {@link #warningsFor} can append. The console translates each of them separately. */
    public static final List<String> WARNINGS =
            List.of(Advice.KEEP_CONSUMERS, Advice.ONE_STEP, Advice.NEW_QUEUES_WARNING);

    public static final String KEEP_CONSUMERS = "Keep all consumers running until the queues are open for writing.";
    private static final String ONE_STEP = "Topics whose sends already fail do not wait for their consumers.";
    public static final String NEW_QUEUES_WARNING =
            "Consumers can skip the first messages of new queues, so first read docs/operate.md#add-queues-to-a-topic.";

    static final String WITHOUT_DISMISSAL =
            " Without that, this finding ends after a day, but the topics of a removed group stay remembered for 14 days.";

    private static final String DISMISS =
            "If the master has lost its store, first read docs/operate.md#replace-the-store-of-a-master. "
                    + "If the topics were deleted, moved or changed on purpose, run mqnamesrv dismiss --topics with the name of the group on each name server. ";
    private static final String RESTORE_OR_CREATE = DISMISS + "Otherwise, the commands restore them.";

    private static final String STOP_OR_CREATE =
            "If the topic was removed on purpose, restart the clients that still query it, such as rocketmq-exporter. "
                    + "Otherwise, create it again.";

    private final String text;

    Advice(String text) {
        this.text = text;
    }

    /** Returns the action that raises a limit for connections, which is a setting or the key of a {@link Bound}. */
    public static Advice forConnectionLimit(String limit) {
        return Map.of(
                        Bound.HEAP.key(),
                        RAISE_HEAP,
                        Bound.DIRECT_MEMORY.key(),
                        RAISE_DIRECT_MEMORY,
                        Bound.OPEN_FILES.key(),
                        RAISE_FILE_LIMIT)
                .getOrDefault(limit, RAISE_CONNECTION_LIMIT);
    }

    /** Returns the warnings that apply to these changes, each with a blank before it. */
    static String warningsFor(List<TopicChange> changes) {
        boolean waits = changes.stream().anyMatch(change -> change.firstStep().isPresent());
        boolean opensEarly =
                changes.stream().anyMatch(change -> change.firstStep().isEmpty() && change.opensQueues());
        return (waits ? " " + KEEP_CONSUMERS : "")
                + (waits && opensEarly ? " " + ONE_STEP : "")
                + (opensEarly ? " " + NEW_QUEUES_WARNING : "");
    }

    public String text() {
        return text;
    }
}
