package io.namesrv.server.route.view;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.server.json.Phrase;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/** A group of clients, and the broker addresses that these clients receive. Immutable; compared by identity. */
public final class AddressView {
    private static final AtomicInteger LAST_ID = new AtomicInteger();

    /** The view for clients that match no configured view. These clients receive the registered addresses. */
    public static final AddressView NONE = new AddressView(
            0,
            "none",
            new ClientMatcher(List.of(), List.of(), OptionalInt.empty(), 0),
            new AddressMapping(Map.of(), Map.of(), Optional.empty(), false, List.of()));

    private final int id;
    private final String name;
    private final ClientMatcher clients;
    private final AddressMapping mapping;

    AddressView(String name, ClientMatcher clients, AddressMapping mapping) {
        this(LAST_ID.incrementAndGet(), name, clients, mapping);
    }

    private AddressView(int id, String name, ClientMatcher clients, AddressMapping mapping) {
        this.id = id;
        this.name = name;
        this.clients = clients;
        this.mapping = mapping;
    }

    /**
     * Returns the ID that identifies this view in cache keys and route versions. The ID is unique within the process,
     * and a reloaded view gets a new ID.
     */
    public int id() {
        return id;
    }

    public String name() {
        return name;
    }

    public boolean isNone() {
        return id == 0;
    }

    /** Returns the additional listening port whose clients belong to this view. */
    public OptionalInt port() {
        return clients.port();
    }

    ClientMatcher clients() {
        return clients;
    }

    AddressMapping mapping() {
        return mapping;
    }

    /** Returns a copy of this view that selects clients only by listening port, and ignores their networks. */
    AddressView withoutNetworks() {
        return new AddressView(id, name, new ClientMatcher(List.of(), List.of(), port(), clients.portLine()), mapping);
    }

    /** Returns whether {@link #apply(TopicRouteData, Map)} leaves at least one broker. */
    public boolean showsAnyBroker(TopicRouteData route, Map<String, Long> actingMasterIds) {
        return !mapping.omitUnmapped()
                || route.brokerDatas().stream()
                        .anyMatch(group -> !addresses(group, actingMasterIds).isEmpty());
    }

    /**
     * Returns a route with the addresses of this view. Omitted groups are removed together with their queues.
     *
     * @param actingMasterIds the registered IDs of the slaves that the route shows as masters, by broker name
     */
    public TopicRouteData apply(TopicRouteData route, Map<String, Long> actingMasterIds) {
        if (isNone()) {
            return route;
        }
        Map<String, BrokerData> groups = new LinkedHashMap<>();
        Map<String, List<String>> filterServers = new HashMap<>();
        for (BrokerData group : route.brokerDatas()) {
            SortedMap<Long, String> addresses = addresses(group, actingMasterIds);
            if (!addresses.isEmpty()) {
                groups.put(group.brokerName(), group.withAddrs(addresses));
            }
            addresses.forEach((brokerId, address) -> {
                List<String> servers =
                        route.filterServerTable().get(group.brokerAddrs().get(brokerId));
                if (servers != null) {
                    filterServers.put(address, filterServerAddresses(servers));
                }
            });
        }
        return new TopicRouteData(
                route.queueDatas().stream()
                        .filter(queue -> groups.containsKey(queue.brokerName()))
                        .toList(),
                List.copyOf(groups.values()),
                Map.copyOf(filterServers),
                route.topicQueueMappingByBroker());
    }

    /** Returns the clusters with the addresses of this view, without the groups and clusters that become empty. */
    public ClusterInfo apply(ClusterInfo info) {
        if (isNone()) {
            return info;
        }
        SortedMap<String, BrokerData> groups = new TreeMap<>();
        info.brokerAddrTable().forEach((brokerName, group) -> {
            SortedMap<Long, String> addresses = addresses(group, Map.of());
            if (!addresses.isEmpty()) {
                groups.put(brokerName, group.withAddrs(addresses));
            }
        });
        SortedMap<String, SortedSet<String>> clusters = new TreeMap<>();
        info.clusterAddrTable().forEach((cluster, brokerNames) -> {
            SortedSet<String> visible = new TreeSet<>(brokerNames);
            visible.retainAll(groups.keySet());
            if (!visible.isEmpty()) {
                clusters.put(cluster, visible);
            }
        });
        return new ClusterInfo(groups, clusters);
    }

    /** Describes which address a broker has in this view, and why. */
    public Phrase explain(BrokerLiveInfo member) {
        Broker broker = Broker.of(member);
        String address = member.brokerAddr();
        Phrase result = mapping.find(broker)
                .map(target -> Phrase.of("{} becomes {} (line {})", address, target.address(), target.line()))
                .orElse(
                        mapping.omitUnmapped()
                                ? Phrase.of("{} has no mapping and is omitted", address)
                                : Phrase.of("{} has no mapping and keeps its address", address));
        return mapping.findMisspeltRule(broker)
                .map(hint -> Phrase.of("{}; {}", result, hint))
                .orElse(result);
    }

    /** Returns the address of a broker in this view; empty if the broker is omitted. */
    public Optional<String> addressOf(BrokerLiveInfo member) {
        return mapping.addressOf(Broker.of(member));
    }

    /** Returns the line of the rule that gives a broker this address; empty if no rule does. */
    public Optional<Integer> lineOf(BrokerLiveInfo member, String address) {
        return mapping.find(Broker.of(member))
                .filter(target -> target.address().equals(address))
                .map(AddressMapping.Target::line);
    }

    private SortedMap<Long, String> addresses(BrokerData group, Map<String, Long> actingMasterIds) {
        SortedMap<Long, String> addresses = new TreeMap<>();
        group.brokerAddrs().forEach((shownId, registered) -> {
            long registeredId =
                    shownId == MasterAddress.ID ? actingMasterIds.getOrDefault(group.brokerName(), shownId) : shownId;
            mapping.addressOf(new Broker(group.cluster(), group.brokerName(), registeredId, registered))
                    .ifPresent(address -> addresses.put(shownId, address));
        });
        return addresses;
    }

    private List<String> filterServerAddresses(List<String> registered) {
        return registered.stream()
                .flatMap(server -> mapping.filterServerAddress(server).stream())
                .toList();
    }
}
