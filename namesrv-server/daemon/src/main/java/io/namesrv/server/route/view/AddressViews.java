package io.namesrv.server.route.view;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.client.wire.QueryFields;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The views that are in effect. Selects the view of a client and counts the responses of each view. Thread-safe. */
public final class AddressViews {

    /** The views from one version of the file. Compared by identity. */
    private static final class Generation {
        final List<AddressView> views;
        final Map<String, LongAdder> responses = new HashMap<>();

        Generation(List<AddressView> views) {
            this.views = views;
        }
    }

    /** The view of a connection. It is attached to the connection, so that networks are searched only once. */
    private record Selection(Generation generation, AddressView view) {}

    private volatile Generation current = new Generation(List.of());
    private volatile AddressConflicts conflicts = AddressConflicts.NONE;

    /** Returns the views in the order of the file. */
    public List<AddressView> all() {
        return current.views;
    }

    /** Returns the name of {@link AddressView#NONE}, followed by the names of all views. */
    public List<String> names() {
        return names(all());
    }

    private static List<String> names(List<AddressView> views) {
        return Stream.concat(Stream.of(AddressView.NONE), views.stream())
                .map(AddressView::name)
                .distinct()
                .toList();
    }

    /** Replaces the current views. A view keeps its response count as long as it keeps its name. */
    void replace(List<AddressView> views) {
        Generation next = new Generation(List.copyOf(views));
        names(views).forEach(name -> next.responses.put(name, current.responses.getOrDefault(name, new LongAdder())));
        current = next;
    }

    AddressConflicts updateConflicts(List<Broker> brokers) {
        AddressConflicts updated = conflicts.update(all(), brokers);
        conflicts = updated;
        return updated;
    }

    /** Describes why the address of a broker in a view is unusable, according to the last periodic check. */
    public Optional<String> conflict(AddressView view, BrokerLiveInfo member) {
        return conflicts.of(view, Broker.of(member));
    }

    /** Returns the view with this name, which can be the name of {@link AddressView#NONE}. */
    public Optional<AddressView> named(String name) {
        return name.equals(AddressView.NONE.name())
                ? Optional.of(AddressView.NONE)
                : all().stream().filter(view -> view.name().equals(name)).findFirst();
    }

    /** Returns the view of a connection. The connection on which a broker registers has no view. Does not block. */
    public AddressView select(Connection connection) {
        Generation generation = current;
        if (generation.views.isEmpty() || connection.peerType() == PeerType.BROKER) {
            return AddressView.NONE;
        }
        Selection selection = connection.attachment(Selection.class);
        if (selection == null || selection.generation() != generation) {
            selection = new Selection(
                    generation,
                    firstMatch(generation.views, connection.remoteAddress().getAddress(), connection.localPort()));
            connection.attach(selection);
        }
        return selection.view();
    }

    /** Returns the view of a client with this address on this port; port 0 belongs to no view. */
    public AddressView select(InetAddress source, int localPort) {
        return firstMatch(all(), source, localPort);
    }

    private static AddressView firstMatch(List<AddressView> views, @Nullable InetAddress source, int localPort) {
        return views.stream()
                .filter(view -> view.clients().matches(source, localPort))
                .findFirst()
                .orElse(AddressView.NONE);
    }

    /**
     * Selects the view for a request. Returns a supplier, because the views can change while a response is deferred.
     *
     * @throws RemotingCommandException if the request names a view that does not exist
     */
    public Supplier<AddressView> forRequest(Connection connection, RemotingCommand request)
            throws RemotingCommandException {
        String name = request.fields().optional(QueryFields.ADDRESS_VIEW).orElse(null);
        if (name != null && named(name).isEmpty()) {
            throw new RemotingCommandException(
                    ResponseCode.SYSTEM_ERROR, "unknown address view: " + UntrustedText.sanitizeForRemark(name));
        }
        return () -> name == null ? select(connection) : named(name).orElseGet(() -> select(connection));
    }

    /** Counts a response. Does nothing on a server without a views file. */
    public void countResponse(AddressView view) {
        Map<String, LongAdder> responses = current.responses;
        LongAdder counter = responses.isEmpty() ? null : responses.get(view.name());
        if (counter != null) {
            counter.increment();
        }
    }

    /** Returns the number of responses by view name. */
    public Map<String, Long> responseCounts() {
        Map<String, Long> counts = new TreeMap<>();
        current.responses.forEach((name, counter) -> counts.put(name, counter.sum()));
        return counts;
    }
}
