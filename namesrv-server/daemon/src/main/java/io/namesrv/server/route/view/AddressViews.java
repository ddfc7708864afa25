package io.namesrv.server.route.view;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.client.wire.QueryFields;
import io.namesrv.server.json.Phrase;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The views that are in effect. Selects the view of a client and counts the responses of each view. Thread-safe. */
public final class AddressViews {

    /** The view of a connection. It is attached to the connection, so that networks are searched only once. */
    private record Selection(List<AddressView> candidates, AddressView view) {}

    private volatile List<AddressView> current = List.of();
    private volatile Map<String, LongAdder> responses = Map.of();
    private volatile AddressConflicts conflicts = AddressConflicts.NONE;

    /** Returns the views in the order of the file. */
    public List<AddressView> all() {
        return current;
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
        Map<String, LongAdder> counters = new HashMap<>();
        names(views).forEach(name -> counters.put(name, responses.getOrDefault(name, new LongAdder())));
        responses = counters;
        current = List.copyOf(views);
    }

    AddressConflicts updateConflicts(List<Broker> brokers) {
        AddressConflicts updated = conflicts.update(all(), brokers);
        conflicts = updated;
        return updated;
    }

    /** Describes why the address of a broker in a view is unusable, according to the last periodic check. */
    public Optional<Phrase> conflict(AddressView view, BrokerLiveInfo member) {
        return conflicts.of(view, Broker.of(member));
    }

    /** Returns the view with this name, which can be the name of {@link AddressView#NONE}. */
    public Optional<AddressView> named(String name) {
        return name.equals(AddressView.NONE.name())
                ? Optional.of(AddressView.NONE)
                : all().stream().filter(view -> view.name().equals(name)).findFirst();
    }

    /** Returns the view of a connection. The connection on which a broker registers has no view. Does not block. */
    @SuppressWarnings("ReferenceEquality") // the same list has the same views
    public AddressView select(Connection connection) {
        List<AddressView> views = current;
        if (views.isEmpty() || connection.peerType() == PeerType.BROKER) {
            return AddressView.NONE;
        }
        Selection selection = connection.attachment(Selection.class);
        if (selection == null || selection.candidates() != views) {
            selection = new Selection(
                    views, firstMatch(views, connection.remoteAddress().getAddress(), connection.localPort()));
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
        LongAdder counter = responses.get(view.name());
        if (counter != null) {
            counter.increment();
        }
    }

    /** Returns the number of responses by view name. */
    public Map<String, Number> responseCounts() {
        return Map.copyOf(responses);
    }
}
