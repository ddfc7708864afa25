package io.namesrv.server.simulation;

import static io.namesrv.server.simulation.SimulatedBroker.MASTER_ID;

import io.namesrv.server.simulation.ClusterSettings.Feature;
import io.namesrv.server.simulation.ClusterSettings.Limit;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.support.TestBroker.Topic;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for one group at one server. They hold at every moment:
 *
 * <ol>
 *   <li>A live broker that the model lists is listed. Its topics have the queues and the permission that it declares,
 *       unless an operator or the write stop has removed the write permission.
 *   <li>With {@code repairFromPeers}, a live master that registers only at a peer is listed too, with its drain there.
 *   <li>A dead broker that the model does not list is gone, unless a {@link Grace} applies.
 *   <li>What an operator has confirmed stays until a later change. It also reaches a server that starts later.
 *   <li>A restart of the master {@linkplain EndedDrains ends a drain} that is not sticky.
 *   <li>A request that an operator has abandoned at a paused server changes nothing.
 * </ol>
 */
final class ServerCheck {
    /** A write stop ends at most this long after the master responds again. */
    private static final int WRITE_STOP_SECONDS = 35;

    /** A broker that registers only at a peer is borrowed within this time: one registration and some polls. */
    private static final int BORROWING_SECONDS = 45;

    private final SimulatedServer server;
    private final SimulatedGroup group;
    private final Kind kind;
    private final ApacheModel model;

    /** The topics that the server has had. A limit must not cost their routes. */
    private final Set<String> knownTopics = new HashSet<>();

    private final Set<String> deletedTopics = new HashSet<>();

    /** The deleted topics that some server can still have. */
    private final Set<String> partlyDeletedTopics = new HashSet<>();

    private final KeyHistory drains;
    private final EndedDrains endedDrains;

    /** Whether an operator has drained the group here, and no registration can have ended that drain. */
    private boolean hasOwnDrain;

    /** The topics that the server had at the last drain. */
    private Set<String> topicsAtDrain = Set.of();

    /** Whether the peers had a drain that is not sticky when this server first reached them, and still have it. */
    private boolean hasMissedDrain;

    /** Whether the last poll must have left the group drained. Applies only to the next check. */
    private boolean mustHaveCopiedDrain;

    /** For how long the master has registered at a reachable peer, but not here. */
    private int secondsOnlyAtPeer;

    private Optional<SimulatedBroker> lastMaster;
    private int secondsWithMaster = WRITE_STOP_SECONDS;

    ServerCheck(SimulatedServer server, SimulatedGroup group, KeyHistory drains, EndedDrains endedDrains) {
        this.drains = drains;
        this.endedDrains = endedDrains;
        this.server = server;
        this.group = group;
        this.kind = group.kind();
        this.model = server.model();
        this.lastMaster = group.master();
    }

    void drained() {
        topicsAtDrain = Set.copyOf(knownTopics);
        hasOwnDrain = group.master().filter(this::isCurrent).isPresent();
    }

    /** Returns whether the group must be drained here even if drains are not sticky. */
    boolean hasUndisturbedDrain() {
        return hasOwnDrain
                && isUnchangedSinceDrain()
                && drains.valuesAt(server).stream().allMatch(Optional::isPresent);
    }

    private boolean isUnchangedSinceDrain() {
        return model.isDrained(kind) && group.master().filter(this::isCurrent).isPresent();
    }

    /**
     * Records a poll of a peer.
     *
     * @param isFirst whether the server has reached this peer for the first time since its start
     * @param isDrainedElsewhere whether all other servers {@linkplain #hasUndisturbedDrain have a drain}
     */
    void polled(SimulatedServer peer, boolean isFirst, boolean isDrainedElsewhere) {
        if (peer.isApache()) {
            return;
        }
        boolean mustMerge = isFirst || mustBorrow();
        boolean isSticky = server.settings().has(Feature.STICKY_DRAINS);
        if (mustMerge && (isSticky || !peer.model().members(kind).isEmpty())) {
            drains.mustMerge(server, peer);
        } else if (!isSticky || server.settings().has(Feature.REPAIR)) {
            drains.mayMerge(server, peer);
        }
        hasMissedDrain = (hasMissedDrain || mustMerge) && isDrainedElsewhere;
        mustHaveCopiedDrain = hasMissedDrain && server.settings().limit() == Limit.NONE;
        // The first registration must not end the drain. Later ones can, for example after a lost connection.
        hasMissedDrain &= group.members().stream()
                .noneMatch(member -> member.id() == MASTER_ID && server.traceOf(member).registered);
    }

    private boolean mustBorrow() {
        return server.settings().has(Feature.REPAIR)
                && server.settings().limit() == Limit.NONE
                && secondsOnlyAtPeer >= BORROWING_SECONDS
                && isMasterMissingHere();
    }

    /** Returns whether the master is alive, and the server has no reason of its own to list it or a predecessor. */
    private boolean isMasterMissingHere() {
        return group.master().isPresent()
                && !model.members(kind).containsKey(MASTER_ID)
                && group.allAddresses().stream()
                        .filter(member -> member.id() == MASTER_ID || !isListedByModel(member))
                        .noneMatch(member -> Stream.of(Grace.TIMEOUT, Grace.RESTORED, Grace.GAVE_UP)
                                .anyMatch(grace -> grace.applies(server, member)));
    }

    void topicDeleted(String topic, boolean here, boolean everywhere) {
        boolean wasKnown = knownTopics.remove(topic);
        // Deleting an unknown topic has no effect, so the server can still borrow it from a peer that has it.
        if (here && (wasKnown || everywhere)) {
            deletedTopics.add(topic);
        }
        if (!everywhere) {
            partlyDeletedTopics.add(topic);
        }
    }

    void topicCreated(String topic) {
        deletedTopics.remove(topic);
    }

    /** Records a stop. The next start loads the topics of a peer, also those whose deletion the peer has missed. */
    void stopped() {
        hasOwnDrain = false;
        hasMissedDrain = false;
        secondsOnlyAtPeer = 0;
        knownTopics.clear();
        deletedTopics.removeAll(partlyDeletedTopics);
    }

    /** Records that the server has run for a second. */
    void secondPassed(List<SimulatedServer> peers) {
        // A delayed registration and close remove the borrowed master until its next heartbeat at a peer.
        boolean isOnlyAtPeer = isMasterMissingHere()
                && !group.master().orElseThrow().linkTo(server).hasPacketsInTransit()
                && peers.stream().anyMatch(this::hearsMaster);
        secondsOnlyAtPeer = isOnlyAtPeer ? secondsOnlyAtPeer + 1 : 0;
        observeMaster();
        secondsWithMaster++;
    }

    private boolean hearsMaster(SimulatedServer peer) {
        SimulatedBroker master = group.master().orElseThrow();
        BrokerLink link = master.linkTo(peer);
        return !peer.isApache()
                && !link.isCut()
                && !link.hasPacketsInTransit()
                && master.address().equals(peer.model().members(kind).get(MASTER_ID));
    }

    /** Records a step that affects a broker of the group. The peers need time to notice it. */
    void brokerDisturbed() {
        secondsOnlyAtPeer = 0;
    }

    private void observeMaster() {
        Optional<SimulatedBroker> master = group.master().filter(this::isListedByModel);
        if (master.isEmpty() || !master.equals(lastMaster)) {
            secondsWithMaster = 0;
        }
        lastMaster = master;
    }

    void verify(Responses actual) {
        observeMaster();
        Map<String, Route> expected = model.routes(kind);
        for (SimulatedBroker broker : group.allAddresses()) {
            if (broker.isLive() && isListedByModel(broker)) {
                verifyListed(broker, expected, actual);
            } else if (group.master().equals(Optional.of(broker)) && mustBorrow()) {
                Route route = actual.routes(kind).get("TBW102");
                require(
                        route != null && route.addresses().containsValue(broker.address()),
                        "the server has not borrowed",
                        broker,
                        route);
            } else if (!broker.isLive() && !model.lists(broker.address())) {
                verifyGone(broker, actual);
            }
        }
        verifyOperatorChanges(actual);
        knownTopics.addAll(actual.routes(kind).keySet());
        knownTopics.retainAll(group.members().stream()
                .flatMap(member -> member.topics().keySet().stream())
                .toList());
    }

    private void verifyListed(SimulatedBroker broker, Map<String, Route> expected, Responses actual) {
        require(
                broker.address().equals(actual.members(kind).get(broker.id())),
                "the group query lacks the live broker",
                broker,
                actual.members(kind));
        for (Topic topic : broker.topics().values()) {
            Route ofModel = expected.get(topic.name());
            Route route = actual.routes(kind).get(topic.name());
            if (ofModel == null || (route == null && mayExceedLimit(topic.name()))) {
                continue;
            }
            if (route == null || !route.addresses().containsValue(broker.address())) {
                throw failure("the route of " + topic.name() + " lacks the live broker", broker, route);
            }
            if (broker.id() == MASTER_ID) {
                require(broker.address().equals(route.addresses().get(MASTER_ID)), "no master is", broker, route);
                if (isCurrent(broker) && ofModel.queues() == topic.write() && ofModel.perm() == topic.perm()) {
                    verifyQueues(
                            topic,
                            route,
                            server.settings().has(Feature.WRITE_STOP) && secondsWithMaster < WRITE_STOP_SECONDS);
                }
            }
        }
        Route ofModel = expected.get("TBW102");
        Route route = actual.routes(kind).get("TBW102");
        if (ofModel != null
                && route != null
                && route.addresses().size() == ofModel.addresses().size()) {
            require(route.addresses().equals(ofModel.addresses()), "the roles are not", ofModel.addresses(), route);
        }
    }

    private void verifyQueues(Topic declared, Route route, boolean mayBeStopped) {
        boolean mayBeReadOnly = drains.valuesAt(server).stream().anyMatch(Optional::isPresent) || mayBeStopped;
        Route expected = new Route(declared.write(), declared.perm(), route.addresses());
        require(
                route.equals(expected) || (mayBeReadOnly && route.equals(expected.readOnly())),
                "the route differs from the master's",
                declared,
                route);
        if (!mayBeStopped && !server.settings().has(Feature.STICKY_DRAINS) && endedDrains.hasEndedAt(server)) {
            require(route.equals(expected), "the drain has outlasted the restart of the master for", declared, route);
        }
    }

    private void verifyGone(SimulatedBroker broker, Responses actual) {
        List<Grace> reasons = Stream.of(Grace.values())
                .filter(grace -> grace.applies(server, broker))
                .toList();
        require(
                !actual.members(kind).containsValue(broker.address())
                        || reasons.stream().anyMatch(grace -> grace.visibleToBrokers),
                "the group query has the dead broker",
                broker,
                actual.members(kind));
        for (Route route : actual.routes(kind).values()) {
            require(
                    !route.addresses().containsValue(broker.address()) || !reasons.isEmpty(),
                    "a route has the dead broker",
                    broker,
                    route);
        }
    }

    private void verifyOperatorChanges(Responses actual) {
        hasOwnDrain &= isUnchangedSinceDrain();
        boolean isRequested = drains.valuesAt(server).stream().allMatch(Optional::isPresent);
        boolean isDrained = isRequested && (server.settings().has(Feature.STICKY_DRAINS) || hasOwnDrain);
        Route own = actual.routes(kind).get(kind.name());
        if (isRequested && mustHaveCopiedDrain && own != null) {
            require(!own.isWritable(), "the drain of the peers is missing for", kind, own);
        }
        mustHaveCopiedDrain = false;
        actual.routes(kind).forEach((topic, route) -> {
            require(
                    !isDrained || !route.isWritable() || wasSkippedAtDrain(topic),
                    "the drain has ended for",
                    topic,
                    route);
            require(!deletedTopics.contains(topic), "a route exists for the deleted topic", topic, route);
        });
    }

    /** A drain that is not sticky misses a topic that a limit admits only later, as it misses a new topic. */
    private boolean wasSkippedAtDrain(String topic) {
        return server.settings().limit() != Limit.NONE
                && !server.settings().has(Feature.STICKY_DRAINS)
                && !topicsAtDrain.contains(topic);
    }

    /** Checks that the server has the live brokers of its peers, and the topics of the master. */
    void verifyRepaired(Responses actual, List<SimulatedServer> servers) {
        for (SimulatedBroker broker : group.live()) {
            boolean reachesPeer =
                    servers.stream().anyMatch(peer -> !broker.linkTo(peer).isCut());
            if (reachesPeer && group.master().filter(broker::equals).isPresent()) {
                for (Topic topic : broker.topics().values()) {
                    Route route = actual.routes(kind).get(topic.name());
                    require(
                            route == null
                                    ? server.settings().limit() != Limit.NONE
                                    : route.queues() == topic.write()
                                            && route.addresses().containsValue(broker.address()),
                            "the repair has not loaded " + topic + " of",
                            broker,
                            route);
                }
            }
        }
    }

    /** Checks that the server has exactly the brokers and topics of the model. All timeouts must have passed. */
    void verifySettled(Responses actual) {
        require(
                actual.members(kind).equals(model.members(kind)),
                "the members are not",
                model.members(kind),
                actual.members(kind));
        Map<String, Route> expected = model.routes(kind);
        Set<String> declared =
                group.master().map(master -> master.topics().keySet()).orElse(Set.of());
        for (String topic : declared) {
            require(
                    actual.routes(kind).containsKey(topic)
                            || server.daemon().orElseThrow().isFull(kind.name(), topic),
                    "no limit explains the missing topic",
                    topic,
                    actual.routes(kind).keySet());
        }
        // Without a master, a server can still have topics that an outdated slave lacks.
        actual.routes(kind)
                .forEach((topic, route) -> require(
                        declared.isEmpty() || expected.containsKey(topic) || partlyDeletedTopics.contains(topic),
                        "no broker has the topic",
                        topic,
                        route));
    }

    /** Checks that a silent master keeps only the writes of the topics that no other group accepts. */
    void verifyWriteStop(Responses actual) {
        actual.routes(kind).forEach((topic, route) -> {
            boolean hasAlternative = Stream.of(Kind.values())
                    .filter(other -> other != kind)
                    .flatMap(other -> Stream.ofNullable(actual.routes(other).get(topic)))
                    .anyMatch(other -> other.isWritable() && other.addresses().containsKey(MASTER_ID));
            Topic declared = group.members().get(0).topics().get(topic);
            if (hasAlternative) {
                require(!route.isWritable(), "the silent master gets the writes of", topic, route);
            } else if (declared != null) {
                verifyQueues(declared, route, false);
            }
        });
    }

    void verifyWithoutWriteStop(Responses actual) {
        secondsWithMaster = WRITE_STOP_SECONDS;
        verify(actual);
    }

    private boolean mayExceedLimit(String topic) {
        return server.settings().limit() != Limit.NONE && !knownTopics.contains(topic);
    }

    private boolean isListedByModel(SimulatedBroker broker) {
        return broker.address().equals(model.members(kind).get(broker.id()));
    }

    /** Returns whether the last registration that the model has accepted from a broker has its current data version. */
    private boolean isCurrent(SimulatedBroker broker) {
        return model.holderOf(kind, broker.id())
                .filter(last -> last.addr().equals(broker.address())
                        && last.dataVersion().equals(broker.version()))
                .isPresent();
    }

    private static void require(boolean condition, String problem, Object subject, @Nullable Object found) {
        if (!condition) {
            throw failure(problem, subject, found);
        }
    }

    private static AssertionError failure(String problem, Object subject, @Nullable Object found) {
        return new AssertionError(problem + " " + subject + ": found " + found);
    }
}
