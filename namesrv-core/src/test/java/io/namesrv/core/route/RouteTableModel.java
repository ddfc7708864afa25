package io.namesrv.core.route;

import static io.namesrv.core.route.RandomRouteOperations.hostOf;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerState;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.MinBrokerIdChange;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.RouteOrder;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A simple model of the route tables: a list of members and two maps with their topics and mappings. Every result is
 * computed by iterating over all of them. It shares no code with the tables.
 */
final class RouteTableModel {
    /** A registered broker with its latest registration. */
    private static final class Member {
        String cluster;
        final Registration registration;
        ConnectionId connection;
        long timeout;

        long deadline;
        boolean provisional;

        /** The first topic of each registration with the current data version → the number of topics. */
        final Map<String, Integer> writes = new TreeMap<>();

        /** Whether the broker was restored from a snapshot.  */
        boolean restored;

        /** Whether the broker has sent nothing since it was restored. */
        boolean unheard;

        int misses;
        boolean hidden;
        boolean detached;
        List<String> filterServers;

        Member(Registration registration, ConnectionId connection, long now, List<String> filterServers) {
            this.cluster = registration.broker().clusterName();
            this.registration = registration;
            this.connection = connection;
            this.timeout = registration.broker().timeoutMillis();

            this.deadline = now + timeout;
            this.filterServers = filterServers;
        }

        String name() {
            return registration.broker().brokerName();
        }

        long id() {
            return registration.broker().brokerId();
        }

        String addr() {
            return registration.broker().brokerAddr();
        }

        DataVersion version() {
            return registration.table().dataVersion();
        }

        boolean isVisible() {
            return !hidden;
        }

        boolean isAnnounced() {
            return !hidden && !restored && id() >= 0;
        }

        /** Returns the position in the group: by id, but members without a role come last. */
        long rank() {
            return id() < 0 ? Long.MAX_VALUE : id();
        }

        boolean isAvailable() {
            return !hidden && !provisional;
        }

        /** Returns whether the broker has registered these topics before. */
        boolean recordWrite(List<TopicConfig> topics) {
            if (topics.isEmpty()) {
                return false;
            }
            int previousSize = writes.getOrDefault(topics.get(0).topicName(), 0);
            writes.put(topics.get(0).topicName(), Math.max(previousSize, topics.size()));
            return previousSize >= topics.size();
        }

        void markAlive() {
            misses = 0;
            hidden = false;
        }

        BrokerState state() {
            if (provisional) {
                return BrokerState.PROVISIONAL;
            }
            return hidden ? BrokerState.NOT_AVAILABLE : misses > 0 ? BrokerState.SUSPECT : BrokerState.ALIVE;
        }
    }

    /**
     * The queues that a broker registered for a topic, and the permission change by an operator: w = wiped, a = added,
     * b = added and then wiped, blank = none.
     */
    private record Declared(QueueData queue, char mark, boolean restored, boolean lacked) {
        Declared(QueueData queue, char mark) {
            this(queue, mark, false, false);
        }

        Declared withMark(char other) {
            return new Declared(queue, other, restored, lacked);
        }

        int perm() {
            return lacked ? queue.perm() & ~2 : queue.perm();
        }

        boolean takesSends() {
            return queue.writeQueueNums() > 0 && (mark == 'a' || (mark == ' ' && (perm() & 2) != 0));
        }
    }

    /** The expected result of a registration. */
    record Outcome(
            boolean accepted,
            boolean stale,
            boolean first,
            Optional<MasterAddress> master,
            Set<MinBrokerIdChange> changes) {}

    /** The expected result of a removal. */
    record Removal(Set<BrokerKey> brokers, Set<MinBrokerIdChange> changes, Set<ConnectionId> orphans) {}

    private List<Member> members = new ArrayList<>();
    private final Map<String, Map<String, Declared>> topics = new TreeMap<>();
    private final Map<String, Map<String, TopicQueueMappingInfo>> mappings = new TreeMap<>();
    private Set<String> withheld = Set.of();

    /** The clock reading at the last pause. */
    private long pausedAt;

    private long pauseMillis;
    private boolean everPaused;
    /** group → the time until which its restored rows stay. */
    private final Map<String, Long> confirmBy = new TreeMap<>();

    // ---- operations

    Outcome register(Registration r, ConnectionId connection, long now, boolean deleteMissing) {
        boolean first = members.stream()
                .noneMatch(p -> p.name().equals(r.broker().brokerName())
                        && p.id() == r.broker().brokerId());
        Optional<Member> holder = members.stream()
                .filter(p -> p.name().equals(r.broker().brokerName())
                        && p.id() == r.broker().brokerId()
                        && !p.provisional)
                .findFirst();
        boolean mayHaveRestarted = members.stream()
                .filter(p -> p.name().equals(r.broker().brokerName())
                        && p.id() == r.broker().brokerId())
                .anyMatch(p -> (p.provisional || p.detached) && !p.connection.equals(connection));
        boolean sameProcess =
                holder.isPresent() && holder.get().addr().equals(r.broker().brokerAddr());
        long newStateVersion = r.table().dataVersion().stateVersion();
        if (holder.isPresent()
                && !sameProcess
                && r.broker().brokerId() >= 0
                && holder.get().version().stateVersion() > newStateVersion) {
            return new Outcome(false, true, false, Optional.empty(), Set.of());
        }
        if (holder.isEmpty() && r.table().size() == 1) {
            return new Outcome(false, false, false, Optional.empty(), Set.of());
        }
        Map<String, SortedMap<Long, String>> before = groups(Member::isAnnounced);

        boolean endsActing = first
                && r.broker().brokerId() == 0
                && members.stream()
                        .filter(p -> p.name().equals(r.broker().brokerName()))
                        .min(Comparator.comparingLong(Member::rank))
                        .filter(p -> p.registration.broker().enableActingMaster())
                        .isPresent();
        long rank = r.broker().hasRole() ? r.broker().brokerId() : Long.MAX_VALUE;
        String cluster = members.stream()
                .filter(p -> p.name().equals(r.broker().brokerName()) && p.rank() < rank)
                .filter(p -> !p.addr().equals(r.broker().brokerAddr()))
                .map(p -> p.cluster)
                .findFirst()
                .orElse(r.broker().clusterName());
        List<Member> atAddress = members.stream()
                .filter(p -> hasAddress(p, cluster, r.broker().brokerAddr()))
                .toList();
        if (atAddress.stream().noneMatch(p -> p.name().equals(r.broker().brokerName()))) {
            members.removeIf(p -> atAddress.contains(p)
                    && (p.restored
                            ? atAddress.size() == 1
                            : hostOf(p.connection).equals(hostOf(connection))));
        }
        members.removeIf(p -> p.name().equals(r.broker().brokerName())
                && p.id() == r.broker().brokerId()
                && !p.addr().equals(r.broker().brokerAddr()));
        Optional<Member> previous = members.stream()
                .filter(p -> p.name().equals(r.broker().brokerName())
                        && p.addr().equals(r.broker().brokerAddr()))
                .findFirst();
        for (Member member : List.copyOf(members)) {
            if (member.name().equals(r.broker().brokerName()) && !member.cluster.equals(cluster)) {
                member.cluster = cluster;
                member.writes.clear();
            }
        }
        previous.ifPresent(members::remove);
        List<String> filterServers = r.filterServers().specified()
                ? r.filterServers().addresses()
                : previous.map(p -> p.filterServers).orElse(List.of());
        Member registered = new Member(r, connection, now, filterServers);
        registered.cluster = cluster;
        members.add(registered);

        String name = registered.name();
        List<Member> preceding = members.stream()
                .filter(p -> p.name().equals(name) && p.rank() < registered.rank())
                .toList();
        boolean sameVersion = !first
                && previous.isPresent()
                && previous.get().version().equals(r.table().dataVersion());
        sameVersion |= previous.filter(p -> p.restored && p.version().equals(DataVersion.NONE))
                .isPresent();
        if (preceding.stream().allMatch(p -> p.provisional || p.detached)) {
            if (registered.id() != 0 && r.broker().actingMaster() == ActingMasterSupport.UNSPECIFIED) {
                r.table()
                        .topics()
                        .forEach(t -> topics.getOrDefault(t.topicName(), new TreeMap<>())
                                .computeIfPresent(
                                        name,
                                        (key, row) -> new Declared(row.queue(), row.mark(), false, row.lacked())));
            } else if (!preceding.isEmpty() || registered.id() < 0) {
                writeTopics(r, false, true, false, false);
            } else {
                if (holder.isEmpty()) {
                    confirmBy.computeIfPresent(name, (group, time) -> Math.max(time, now + 30_000));
                }
                if (mayHaveRestarted) {
                    topics.values().forEach(rows -> rows.computeIfPresent(name, (key, row) -> row.withMark(' ')));
                }
                members.stream().filter(p -> p.name().equals(name)).forEach(p -> p.writes.clear());
                if (sameVersion) {
                    registered.writes.putAll(previous.get().writes);
                }
                writeTopics(
                        r, !sameVersion, false, registered.recordWrite(r.table().topics()), deleteMissing);
            }
        }
        removeOrphans();
        if (first && r.broker().isMaster()) {
            keepMissingTopicsReadOnly(r, endsActing);
        }

        Optional<MasterAddress> master = r.broker().brokerId() == 0
                ? Optional.empty()
                : masterOf(r.broker().brokerName());
        return new Outcome(true, false, first, master, smallestIdChanges(before));
    }

    private void writeTopics(
            Registration r, boolean changed, boolean isActing, boolean repeated, boolean deleteMissing) {
        Set<String> registeredTopics = new HashSet<>(r.table().skipped());
        r.table().topics().forEach(t -> registeredTopics.add(t.topicName()));
        if (deleteMissing && !isActing && r.table().mappings().isEmpty()) {
            for (String topic : List.copyOf(topics.keySet())) {
                if (!registeredTopics.contains(topic)
                        && topics.getOrDefault(topic, Map.of())
                                .containsKey(r.broker().brokerName())) {
                    removeEntry(topics, topic, r.broker().brokerName());
                    removeEntry(mappings, topic, r.broker().brokerName());
                }
            }
        }
        Map<String, TopicConfig> lastByName = new LinkedHashMap<>();
        r.table().topics().forEach(t -> lastByName.put(t.topicName(), t));
        boolean hidesWrites = !r.broker().isMaster()
                && r.broker().actingMaster() == ActingMasterSupport.ENABLED
                && r.table().topics().stream().allMatch(t -> (t.perm() & 2) == 0);
        lastByName.values().forEach(t -> {
            Map<String, Declared> rows = topics.computeIfAbsent(t.topicName(), k -> new TreeMap<>());
            Declared current = rows.get(r.broker().brokerName());
            int hidden = hidesWrites && current != null ? current.queue().perm() & 2 : 0;
            QueueData queue = new QueueData(
                    r.broker().brokerName(),
                    t.readQueueNums(),
                    t.writeQueueNums(),
                    t.perm() | hidden,
                    t.topicSysFlag());
            boolean lacked = current != null && current.lacked() && !r.broker().isMaster();
            if (changed || current == null) {
                rows.put(r.broker().brokerName(), new Declared(queue, ' ', false, lacked));
            } else {
                rows.put(
                        r.broker().brokerName(),
                        new Declared(isActing || repeated ? current.queue() : queue, current.mark(), false, lacked));
            }
        });
        for (TopicQueueMappingInfo mapping : r.table().mappings()) {
            Map<String, TopicQueueMappingInfo> rows = mappings.computeIfAbsent(mapping.topic(), k -> new TreeMap<>());
            TopicQueueMappingInfo current = rows.get(mapping.bname());
            boolean newer = current == null || (!isActing && mapping.epoch() >= current.epoch());
            if (mapping.bname().equals(r.broker().brokerName()) && newer) {
                rows.put(mapping.bname(), mapping);
            }
            if (rows.isEmpty()) {
                mappings.remove(mapping.topic());
            }
        }
    }

    private void keepMissingTopicsReadOnly(Registration r, boolean endsActing) {
        String name = r.broker().brokerName();
        Set<String> missing = new HashSet<>(topics.keySet());
        missing.removeIf(topic -> !topics.getOrDefault(topic, Map.of()).containsKey(name));
        if (missing.size() <= r.table().topics().size()) {
            return;
        }
        missing.removeAll(r.table().skipped());
        r.table().topics().forEach(t -> missing.remove(t.topicName()));
        Declared template = topics.getOrDefault("TBW102", Map.of()).get(name);
        boolean createsTopics = template != null
                && (template.queue().perm() & 1) != 0
                && r.table().topics().stream().anyMatch(t -> t.topicName().equals("TBW102"));
        topics.forEach((topic, rows) -> {
            boolean hasOtherWriter = rows.entrySet().stream()
                    .filter(row -> !row.getKey().equals(name) && !withheld.contains(row.getKey()))
                    .filter(row -> row.getValue().takesSends())
                    .anyMatch(row -> members.stream()
                            .anyMatch(p -> p.name().equals(row.getKey()) && p.id() == 0 && p.isVisible()));
            boolean lacked = endsActing && (hasOtherWriter || !createsTopics);
            if (missing.contains(topic)) {
                rows.computeIfPresent(
                        name,
                        (key, row) -> new Declared(row.queue(), lacked ? ' ' : row.mark(), row.restored(), lacked));
            }
        });
    }

    Removal unregister(String cluster, String name, String addr) {
        return remove(sender(cluster, name, addr).stream().toList());
    }

    /** Simulates a restart with a snapshot: members are provisional for two minutes. */
    void restart(long now) {
        confirmBy.clear();
        members.forEach(p -> confirmBy.put(p.name(), now + 120_000));
        for (Member p : members) {
            p.markAlive();
            p.provisional = true;
            p.restored = true;
            p.unheard = true;
            p.deadline = now + Math.min(p.timeout, 120_000);
            p.connection = ConnectionId.NONE;
            p.writes.clear();
        }
        topics.values()
                .forEach(rows ->
                        rows.replaceAll((name, row) -> new Declared(row.queue(), row.mark(), true, row.lacked())));
    }

    private void removeUnconfirmed(long now) {
        for (String name : List.copyOf(confirmBy.keySet())) {
            if (now - confirmBy.getOrDefault(name, now) <= graceMillis(now)) {
                continue;
            }
            if (members.stream()
                    .filter(p -> p.name().equals(name))
                    .min(Comparator.comparingLong(Member::rank))
                    .filter(p -> p.provisional)
                    .isPresent()) {
                confirmBy.put(name, now + 30_000);
                continue;
            }
            topics.forEach((topic, rows) -> {
                if (rows.containsKey(name) && rows.get(name).restored()) {
                    rows.remove(name);
                    removeEntry(mappings, topic, name);
                }
            });
        }
        removeOrphans();
    }

    void pause(long now, long millis) {
        pauseMillis = millis;
        pausedAt = now;
        everPaused = true;
    }

    private boolean inGrace(long now) {
        return everPaused && now - pausedAt <= 30_000;
    }

    Removal close(ConnectionId connection, long now) {
        if (inGrace(now)) {
            for (Member p : members) {
                if (p.connection.equals(connection)) {
                    p.markAlive();
                    p.provisional = true;
                    p.deadline = pausedAt + 30_000;
                }
            }
            return new Removal(Set.of(), Set.of(), Set.of());
        }
        return remove(
                members.stream().filter(p -> p.connection.equals(connection)).toList());
    }

    Removal scan(long now, int evictionMisses) {
        for (Member p : members) {
            long paused = everPaused && p.deadline - p.timeout - pausedAt <= 0 ? pauseMillis : 0;
            p.detached |= !isExpired(p, now) && now + paused - p.deadline > 0;
        }

        Map<String, SortedMap<Long, String>> before = groups(Member::isAnnounced);
        List<Member> removed = new ArrayList<>();
        for (Member p : members) {
            if (!isExpired(p, now)) {
                continue;
            }
            if (p.provisional || p.misses + 1 >= evictionMisses) {
                removed.add(p);
            } else {
                p.misses++;
                p.hidden = p.misses == evictionMisses - 1;
            }
        }
        Removal departed = remove(removed, before);
        removeUnconfirmed(now);
        return departed;
    }

    private boolean isExpired(Member p, long now) {
        return now - p.deadline > (p.provisional && !p.unheard ? 0 : graceMillis(now));
    }

    private long graceMillis(long now) {
        return inGrace(now) ? 30_000 : 0;
    }

    private Removal remove(List<Member> removed) {
        return remove(removed, groups(Member::isAnnounced));
    }

    private Removal remove(List<Member> removed, Map<String, SortedMap<Long, String>> before) {
        members.removeAll(removed);
        removeOrphans();
        Set<BrokerKey> brokers = new HashSet<>();
        Set<ConnectionId> orphans = new HashSet<>();
        for (Member p : removed) {
            brokers.add(new BrokerKey(p.name(), p.addr()));
            if (!p.restored && members.stream().noneMatch(other -> other.connection.equals(p.connection))) {
                orphans.add(p.connection);
            }
        }
        return new Removal(brokers, smallestIdChanges(before), orphans);
    }

    private Optional<Member> sender(String cluster, String name, String addr) {
        return members.stream()
                .filter(p -> p.name().equals(name) && p.addr().equals(addr))
                .filter(p -> p.cluster.equals(cluster) || p.id() != 0 || p.restored)
                .findFirst();
    }

    /** Records a heartbeat and returns whether the broker is registered. */
    boolean heartbeat(String cluster, String name, String addr, long now) {
        sender(cluster, name, addr).ifPresent(p -> {
            p.deadline = now + p.timeout;
            p.unheard = false;
            p.markAlive();
        });
        return sender(cluster, name, addr).isPresent();
    }

    /** Records a heartbeat and returns the expected notifications. */
    Set<MinBrokerIdChange> changesAfterHeartbeat(String cluster, String name, String addr, long now) {
        Map<String, SortedMap<Long, String>> before = groups(Member::isAnnounced);
        heartbeat(cluster, name, addr, now);
        return smallestIdChanges(before);
    }

    Optional<DataVersion> queryDataVersion(String cluster, String name, String addr, long now) {
        heartbeat(cluster, name, addr, now);
        return sender(cluster, name, addr).filter(p -> !p.provisional).map(Member::version);
    }

    int wipe(String name) {
        return mark(name, true);
    }

    int add(String name) {
        return mark(name, false);
    }

    private int mark(String name, boolean wipe) {
        int count = 0;
        for (Map<String, Declared> rows : topics.values()) {
            Declared current = rows.get(name);
            if (current != null) {
                boolean added = current.mark() == 'a' || current.mark() == 'b';
                boolean wiped = current.mark() == 'w' || current.mark() == 'b';
                char mark = wipe ? (added ? 'b' : 'w') : wiped ? ' ' : 'a';
                rows.put(name, current.withMark(mark));
                count++;
            }
        }
        return count;
    }

    /**
     * Withholds the write permission of exactly these brokers. The others get back the permission that they registered.
     */
    void withhold(Set<String> names) {
        for (Map<String, Declared> rows : topics.values()) {
            rows.replaceAll(
                    (name, held) -> withheld.contains(name) && !names.contains(name) ? held.withMark(' ') : held);
        }
        withheld = names;
    }

    void deleteTopic(String topic, Optional<String> cluster) {
        for (Map<String, ? extends Map<String, ?>> table : List.of(topics, mappings)) {
            Map<String, ?> rows = table.get(topic);
            if (rows != null) {
                rows.keySet()
                        .removeIf(name -> cluster.isEmpty() || clusterOf(name).equals(cluster));
            }
        }
        removeOrphans();
    }

    void registerTopic(String topic, List<QueueData> queues) {
        if (queues.stream().allMatch(q -> clusterOf(q.brokerName()).isPresent())) {
            for (QueueData q : queues) {
                topics.computeIfAbsent(topic, k -> new TreeMap<>()).put(q.brokerName(), new Declared(q, ' '));
            }
        }
    }

    /** Removes queues and mappings of groups without members, and topics without queues. */
    private void removeOrphans() {
        Set<String> names = new HashSet<>();
        members.forEach(p -> names.add(p.name()));
        topics.values().forEach(rows -> rows.keySet().retainAll(names));
        topics.values().removeIf(Map::isEmpty);
        mappings.values().forEach(rows -> rows.keySet().retainAll(names));
        mappings.values().removeIf(Map::isEmpty);
    }

    private static <V> void removeEntry(Map<String, Map<String, V>> table, String topic, String name) {
        Map<String, V> rows = table.get(topic);
        if (rows != null) {
            rows.remove(name);
        }
    }

    private static boolean hasAddress(Member p, String cluster, String addr) {
        return p.cluster.equals(cluster) && p.addr().equals(addr);
    }

    // ---- queries

    private Map<String, SortedMap<Long, String>> groups(Predicate<Member> filter) {
        Map<String, SortedMap<Long, String>> groups = new TreeMap<>();
        members.stream()
                .filter(filter)
                .forEach(p ->
                        groups.computeIfAbsent(p.name(), k -> new TreeMap<>()).put(p.id(), p.addr()));
        return groups;
    }

    private Optional<String> clusterOf(String name) {
        return members.stream()
                .filter(p -> p.name().equals(name))
                .map(p -> p.cluster)
                .findFirst();
    }

    private Optional<Member> smallestOf(String name, Predicate<Member> filter) {
        return members.stream()
                .filter(p -> p.name().equals(name))
                .filter(filter)
                .min(Comparator.comparingLong(Member::rank));
    }

    private Set<MinBrokerIdChange> smallestIdChanges(Map<String, SortedMap<Long, String>> before) {
        Set<MinBrokerIdChange> changes = new HashSet<>();
        groups(Member::isAnnounced).forEach((name, group) -> {
            SortedMap<Long, String> previous = before.getOrDefault(name, new TreeMap<>());
            Member smallestMember = smallestOf(name, Member::isAnnounced).orElseThrow();
            if (previous.isEmpty()
                    || Objects.equals(previous.firstKey(), group.firstKey())
                    || smallestMember.registration.broker().actingMaster() != ActingMasterSupport.ENABLED) {
                return;
            }
            List<String> recipients = new ArrayList<>(group.values());
            Optional<String> haServerAddr = Optional.empty();
            Optional<String> offline = Optional.empty();
            if (group.firstKey() < previous.firstKey()) {
                haServerAddr = Optional.of(smallestMember.registration.broker().haServerAddr());
                if (recipients.size() > 1) {
                    recipients.remove(smallestMember.addr());
                }
            } else {
                offline = Optional.of(Objects.requireNonNull(previous.get(previous.firstKey())));
            }
            changes.add(new MinBrokerIdChange(
                    name, smallestMember.id(), smallestMember.addr(), haServerAddr, offline, recipients));
        });
        return changes;
    }

    private BrokerData group(String name, Predicate<Member> filter, boolean showAsMaster) {
        Member smallestMember = smallestOf(name, filter).orElseThrow();
        SortedMap<Long, String> addrs = new TreeMap<>(groups(filter).getOrDefault(name, new TreeMap<>()));
        boolean acting = smallestMember.registration.broker().actingMaster() == ActingMasterSupport.ENABLED;
        if (showAsMaster && acting && smallestMember.id() > 0) {
            addrs.remove(smallestMember.id());
            addrs.put(0L, smallestMember.addr());
        }
        return new BrokerData(
                smallestMember.cluster,
                name,
                addrs,
                acting,
                smallestMember.registration.broker().zoneName());
    }

    Optional<TopicRouteData> route(String topic, boolean supportActingMaster) {
        Map<String, Declared> rows = topics.getOrDefault(topic, Map.of());
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        List<QueueData> queues = new ArrayList<>();
        List<BrokerData> groups = new ArrayList<>();
        Map<String, List<String>> filterServers = new HashMap<>();
        rows.forEach((name, declared) -> {
            boolean forReplication = topic.startsWith("rmq_sys_SYNC_BROKER_MEMBER_");
            Predicate<Member> visible = forReplication ? Member::isAvailable : Member::isVisible;
            if (smallestOf(name, visible).isEmpty()) {
                return;
            }
            BrokerData group = group(name, visible, false);
            boolean noMaster = !group.brokerAddrs().containsKey(0L);
            QueueData q = declared.queue();
            int perm = declared.perm();
            if (declared.mark() == 'a' || declared.mark() == 'b') {
                perm |= 6;
            }
            if (declared.mark() == 'w' || declared.mark() == 'b' || (group.enableActingMaster() && noMaster)) {
                perm &= ~2;
            }
            if (withheld.contains(name)) {
                perm &= ~2;
            }
            queues.add(new QueueData(name, q.readQueueNums(), q.writeQueueNums(), perm, q.topicSysFlag()));
            groups.add(group(name, visible, !forReplication && supportActingMaster && (perm & 2) == 0));
            members.stream()
                    .filter(p -> p.name().equals(name) && !p.filterServers.isEmpty())
                    .filter(visible)
                    .forEach(p -> filterServers.put(p.addr(), p.filterServers));
        });
        if (queues.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new TopicRouteData(
                queues, groups, filterServers, new TreeMap<>(mappings.getOrDefault(topic, Map.of()))));
    }

    ClusterInfo clusterInfo() {
        SortedMap<String, BrokerData> groups = new TreeMap<>();
        SortedMap<String, SortedSet<String>> clusters = new TreeMap<>();
        for (Member p : members) {
            groups.put(p.name(), group(p.name(), q -> true, false));
            clusters.computeIfAbsent(p.cluster, k -> new TreeSet<>()).add(p.name());
        }
        return new ClusterInfo(groups, clusters);
    }

    /** Returns the members that the other brokers of the group see. */
    SortedMap<Long, String> availableMembers(String name) {
        return groups(Member::isAvailable).getOrDefault(name, new TreeMap<>());
    }

    Set<String> brokersOf(String topic) {
        return topics.getOrDefault(topic, Map.of()).keySet();
    }

    Set<String> topicNames() {
        return topics.keySet();
    }

    Set<String> topicsOfCluster(String cluster) {
        Set<String> names = new LinkedHashSet<>();
        topics.forEach((topic, rows) -> {
            if (rows.keySet().stream().anyMatch(name -> clusterOf(name).equals(Optional.of(cluster)))) {
                names.add(topic);
            }
        });
        return names;
    }

    /** Returns the topics whose first queues have all bits of one mask and none of the other in their system flag. */
    Set<String> topicsWithSysFlag(int has, int hasNot) {
        Set<String> names = new TreeSet<>();
        topics.forEach((topic, rows) -> {
            int flag = Objects.requireNonNull(
                            rows.get(Collections.min(rows.keySet(), RouteOrder.APACHE.inRoute(rows.size()))))
                    .queue()
                    .topicSysFlag();
            if ((flag & has) == has && (flag & hasNot) == 0) {
                names.add(topic);
            }
        });
        return names;
    }

    List<String> systemNames() {
        SortedSet<String> names = new TreeSet<>();
        members.forEach(p -> {
            names.add(p.cluster);
            names.add(p.name());
        });
        return List.copyOf(names);
    }

    boolean isValid(SystemTopics systemTopics) {
        Collection<String> addrs = members.stream().map(Member::addr).toList();
        return systemTopics.brokerAddr().map(addrs::contains).orElse(addrs.isEmpty());
    }

    private Optional<MasterAddress> masterOf(String name) {
        return members.stream()
                .filter(p -> p.name().equals(name) && p.id() == 0 && p.isAvailable())
                .map(p -> new MasterAddress(p.addr(), p.registration.broker().haServerAddr()))
                .findFirst();
    }

    // ---- complete tables, for comparison with a replica

    /** Returns all brokers, without the fields that heartbeats and renewed registrations change. */
    Map<BrokerKey, String> brokerRows() {
        Map<BrokerKey, String> rows = new HashMap<>();
        for (Member p : members) {
            rows.put(
                    new BrokerKey(p.name(), p.addr()),
                    describe(
                            p.name(),
                            p.id(),
                            p.registration.broker().haServerAddr(),
                            p.registration.broker().actingMaster() == ActingMasterSupport.ENABLED,
                            p.registration.broker().zoneName(),
                            p.version(),
                            p.timeout,
                            p.state()));
        }
        return rows;
    }

    static String describe(BrokerLiveInfo row) {
        return describe(
                row.brokerName(),
                row.brokerId(),
                row.haServerAddr(),
                row.enableActingMaster(),
                row.zoneName(),
                row.dataVersion(),
                row.timeoutMillis(),
                row.state());
    }

    private static String describe(Object... facts) {
        return List.of(facts).toString();
    }

    Map<BrokerKey, List<String>> filterServers() {
        Map<BrokerKey, List<String>> rows = new HashMap<>();
        members.stream()
                .filter(p -> !p.filterServers.isEmpty())
                .forEach(p -> rows.put(new BrokerKey(p.name(), p.addr()), p.filterServers));
        return rows;
    }

    Map<String, Map<String, String>> queueRows() {
        Map<String, Map<String, String>> table = new TreeMap<>();
        topics.forEach((topic, rows) ->
                rows.forEach((name, declared) -> table.computeIfAbsent(topic, k -> new TreeMap<>())
                        .put(name, declared.queue() + " " + declared.perm() + declared.mark())));
        return table;
    }

    Set<String> withheld() {
        return withheld;
    }

    Map<String, Map<String, TopicQueueMappingInfo>> mappingRows() {
        return mappings;
    }
}
