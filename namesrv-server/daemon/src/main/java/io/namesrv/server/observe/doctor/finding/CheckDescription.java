package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.config.CheckName;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What all findings of a check have in common. The console translates both texts.
 *
 * @param meaning what a finding means for clients
 * @param advice what the operator should do, unless a finding has its own {@link Advice}
 */
public record CheckDescription(Severity severity, String meaning, String advice, Set<Trait> traits) {

    /** What distinguishes a check in a run or in an output. */
    public enum Trait {
        /**
         * Its work grows with the number of topics, so a regular run creates only its first findings in alphabetical
         * order. The other checks create all findings, because the verdict on a topic depends on those about its brokers.
         */
        SAMPLED,
        /** Its finding about a master repeats the summary of that master's outage. */
        REPEATS_OUTAGE,
        /** It cannot explain why a broker has failed, and many clusters always have its findings. */
        UNRELATED_TO_OUTAGES,
        /** Its usual advice asks for the queues that its repair adds, so a plan warns of their effect instead. */
        SPREADS_TOPICS
    }

    /** Returns whether the check with this label has a trait. A check of a later release has none. */
    public static boolean has(String label, Trait trait) {
        return Stream.of(CheckName.values())
                .anyMatch(
                        check -> check.label().equals(label) && of(check).traits.contains(trait));
    }

    public static CheckDescription of(CheckName check) {
        return switch (check) {
            case TOPIC_UNAVAILABLE ->
                Severity.ERROR.describe(
                        "Sends fail, usually with \"No route info of this topic\" or a timeout.",
                        Advice.START.text(),
                        Trait.SAMPLED);
            case TOPIC_MISSING ->
                Severity.ERROR.describe(
                        "Consumers receive nothing. Producers fail with \"No route info of this topic\", unless a broker creates the topic automatically.",
                        "If the topic was removed on purpose, restart the clients that still query it. Otherwise, create the topic, or correct its name or namespace in the client.",
                        Trait.SAMPLED);
            case TOPICS_SKIPPED ->
                Severity.ERROR.describe(
                        "Clients of this name server do not find the skipped topics on this broker group.",
                        "Delete topics that are not needed, or raise the setting in the configuration file and "
                                + "restart.");
            case SERVER_WITHOUT_BROKERS ->
                Severity.ERROR.describe("Clients that use this name server get no routes.", Advice.CHECK_LINK.text());
            case LOCKED_OUT ->
                Severity.ERROR.describe(
                        "Rejected clients get no new routes, and rejected brokers leave the routes.",
                        "Admit the program, or stop it.");
            case BROKER_SILENT, BROKER_LATE ->
                Severity.WARNING.describe(
                        "The broker stays in the routes until it expires. If it is down, requests to it time out.",
                        "Check first whether this name server can reach other machines. Drain nothing.",
                        Trait.REPEATS_OUTAGE);
            case BROKER_CUT_OFF ->
                Severity.WARNING.describe(
                        "The broker works. Clients of this name server lose its routes when it expires here, unless it is borrowed from a peer.",
                        Advice.CHECK_LINK.text(),
                        Trait.REPEATS_OUTAGE);
            case BROKER_REJECTED ->
                Severity.WARNING.describe(
                        "Clients of this name server get no routes or outdated routes for the broker.",
                        Advice.ACCEPT_REGISTRATION.text());
            case BROKER_LOST ->
                Severity.WARNING.describe(
                        "Clients cannot use the broker. Its messages can be read only from another member of its group.",
                        "Start the broker. If it was removed on purpose, run mqnamesrv dismiss with its name."
                                + Advice.WITHOUT_DISMISSAL,
                        Trait.REPEATS_OUTAGE);
            case BROKER_BORROWED ->
                Severity.WARNING.describe(
                        "Clients get the routes of the broker only as long as a peer confirms it.",
                        Advice.CHECK_LINK.text());
            case MASTER_CRASHING ->
                Severity.WARNING.describe(
                        "Sends to the group fail each time its master is lost.",
                        "Read the log of the broker, and check its memory limit and its liveness probe.");
            case GROUP_WITHOUT_MASTER ->
                Severity.WARNING.describe(
                        "Producers cannot send to the group.",
                        "Start the master. If a controller manages the group, check the controller, or choose a "
                                + "master with mqadmin electMaster.",
                        Trait.REPEATS_OUTAGE);
            case MASTER_LACKS_TOPICS ->
                Severity.WARNING.describe(
                        "Consumers cannot read the earlier messages of missing topics and queues from this master. A proxy rejects messages whose type differs from that of their topic.",
                        Advice.RESTORE_TOPICS.text(),
                        Trait.SAMPLED);
            case ORDER_CONF_BROKEN ->
                Severity.WARNING.describe(
                        "With orderMessageEnable, producers and proxies fail for the topic.",
                        "Let consumers catch up, then correct the configuration. This changes the queue of a message key.",
                        Trait.SAMPLED);
            case PEER_UNREACHABLE ->
                Severity.WARNING.describe(
                        "Clients that know several name servers switch to another one, and their first query can "
                                + "fail.",
                        "Check that the name server runs, and check DNS, the network and the access control. If it was removed on"
                                + " purpose, remove it from comparePeers and bootstrapPeers.");
            case PEER_BROKERS_DIFFER ->
                Severity.WARNING.describe(
                        "Clients get different routes from different name servers.",
                        "Check that namesrvAddr of the broker lists all name servers, and that the broker can reach them. A new namesrvAddr needs a restart of brokers before 4.9.4. Do not set it for brokers that poll a list of name servers.");
            case PEER_TOPICS_DIFFER ->
                Severity.WARNING.describe(
                        "Clients of the topic succeed or fail depending on their name server.",
                        "If a server reports topics_skipped, raise its limit. Otherwise, the brokers probably no longer have the topic: create it again with mqadmin updateTopic, or run mqadmin deleteTopic for all name servers.",
                        Trait.SAMPLED);
            case PEER_DRAINS_DIFFER ->
                Severity.WARNING.describe(
                        "Only the producers of some name servers send to the group.",
                        "Drain the group at all name servers, or undo the drain at all of them. The command repeats the latest change. If that is unknown, it follows the majority.");
            case PEER_KEYS_DIFFER ->
                Severity.WARNING.describe(
                        "Clients and brokers get different values from different name servers.",
                        "The command repeats the latest change at all name servers. If that is unknown, it sets the most frequent value. If there is no command, run mqadmin updateKvConfig with the right value.",
                        Trait.SAMPLED);
            case RELOAD_FAILED ->
                Severity.WARNING.describe(
                        "The latest change is not fully in effect, and the next start of the name server can "
                                + "fail.",
                        "Correct the file or the DNS entry. The name server loads it without a restart.");
            case SERVER_DEGRADED ->
                Severity.WARNING.describe(
                        "The name server still responds, but can reject requests or return outdated routes.",
                        "Find the cause in namesrv.log and with mqnamesrv events.");
            case BROKER_ADDRESS_UNUSABLE ->
                Severity.RISK.describe(
                        "Clients get this address in their routes, and fail to connect to it.",
                        "Set brokerIP1 of the broker to an address that its clients can reach, and restart the broker.");
            case BROKER_IDENTITY_CONTESTED ->
                Severity.RISK.describe(
                        "Clients can reach another broker than they expect and miss messages, or a group can leave its cluster.",
                        "Give each broker its own brokerName and brokerId, and its own brokerIP1 and listenPort. A slave needs brokerRole=SLAVE, because any other role sets its ID to 0.");
            case BROKER_NOT_PROBED ->
                Severity.RISK.describe(
                        "If the broker fails, silentBrokerWriteStop does not move its producers to other groups.",
                        "Allow connections from the name server to this address.");
            case MEMBER_WITHOUT_ROLE ->
                Severity.RISK.describe(
                        "The broker neither accepts nor replicates messages.",
                        "Check that a majority of the DLedger group is running, and that its members can reach "
                                + "each other.");
            case WRITE_QUEUES_EXCEED_READ ->
                Severity.RISK.describe(
                        "Consumers never receive the messages in the additional write queues.",
                        "Restart all consumers with CONSUME_FROM_FIRST_OFFSET as in docs/operate.md#add-queues-to-a-topic, or they skip these messages. "
                                + "Then remove the comment sign from the commands, which raise the number of read queues.",
                        Trait.SAMPLED,
                        Trait.UNRELATED_TO_OUTAGES);
            case MESSAGE_TYPES_DIFFER ->
                Severity.RISK.describe(
                        "A proxy takes the type of a topic from one of its brokers, and rejects messages of another type.",
                        "Choose the right type, and set it on the other groups with mqadmin updateTopic -a +message.type=TYPE. "
                                + "Also give their present -r, -w and -p, or mqadmin resets them.",
                        Trait.SAMPLED,
                        Trait.UNRELATED_TO_OUTAGES);
            case TOPIC_ON_ONE_BROKER ->
                Severity.RISK.describe(
                        "The topic fails with its broker. Automatically created topics often end up like this.",
                        "Create the topic on a second group. More queues change the queue of a message key, so "
                                + "silence topics that need a strict order.",
                        Trait.SPREADS_TOPICS,
                        Trait.SAMPLED,
                        Trait.UNRELATED_TO_OUTAGES);
            case BROKER_WITHOUT_TOPICS ->
                Severity.RISK.describe(
                        "The broker gets no messages of these topics. A new broker does not copy topics from the "
                                + "other brokers.",
                        "Create the topics on the broker.",
                        Trait.SPREADS_TOPICS,
                        Trait.SAMPLED,
                        Trait.UNRELATED_TO_OUTAGES);
            case UNEVEN_QUEUES ->
                Severity.RISK.describe(
                        "Producers or consumers use the groups of the topic unevenly.",
                        "Add queues to the smaller brokers; messages in removed queues cannot be read. More "
                                + "queues change the queue of a message key.",
                        Trait.SPREADS_TOPICS,
                        Trait.SAMPLED,
                        Trait.UNRELATED_TO_OUTAGES);
            case WRITE_PERM_WITHHELD ->
                Severity.RISK.describe(
                        "Producers do not use the broker, except for order topics.", Advice.END_DRAIN.text());
            case PEER_SETTINGS_DIFFER ->
                Severity.RISK.describe(
                        "Clients get different responses from different name servers.",
                        "The command sets the most frequent value, or the value of this name server in a tie. If "
                                + "there is no command, change the configuration file and restart.");
            case CERTIFICATE_EXPIRING ->
                Severity.RISK.describe(
                        "TLS connections fail after the certificate has expired.",
                        "Replace the file. The name server loads it without a restart.");
            case LIMIT_NEARLY_REACHED ->
                Severity.RISK.describe(
                        "At the limit, the name server skips or rejects further entries.",
                        "Remove what is not needed, or raise the setting in the configuration file and restart.");
            case VIEW_RULE_UNUSED ->
                Severity.RISK.describe(
                        "If a rule is misspelt, the clients of the view get another address of the broker, or "
                                + "none.",
                        "Correct the rule. Remove or silence the rule of a broker that is stopped on purpose.",
                        Trait.UNRELATED_TO_OUTAGES);
            case GROUP_DRAINED ->
                Severity.INFO.describe(
                        "The group is read-only in the routes. Consumers still read from it.", Advice.END_DRAIN.text());
        };
    }
}
