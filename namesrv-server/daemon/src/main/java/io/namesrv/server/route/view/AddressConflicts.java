package io.namesrv.server.route.view;

import io.namesrv.server.json.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The registered brokers whose address in a view is invalid or shared with another broker. Immutable. */
final class AddressConflicts {
    static final AddressConflicts NONE = new AddressConflicts(List.of(), List.of());

    private record Key(String view, Broker broker) {}

    private final List<AddressView> views;
    private final List<Broker> brokers;
    private final Map<Key, Phrase> descriptions = new LinkedHashMap<>();

    private AddressConflicts(List<AddressView> views, List<Broker> brokers) {
        this.views = views;
        this.brokers = brokers;
        for (AddressView view : views) {
            view.mapping()
                    .findConflicts(brokers)
                    .forEach((broker, text) -> descriptions.put(new Key(view.name(), broker), text));
        }
    }

    /**
     * Returns the conflicts for the given views and brokers. If both lists equal the lists from which this instance was
     * built, returns this instance without searching again.
     */
    AddressConflicts update(List<AddressView> currentViews, List<Broker> currentBrokers) {
        return currentViews.equals(views) && currentBrokers.equals(brokers)
                ? this
                : new AddressConflicts(currentViews, currentBrokers);
    }

    Optional<Phrase> of(AddressView view, Broker broker) {
        return Optional.ofNullable(descriptions.get(new Key(view.name(), broker)));
    }

    Optional<String> first() {
        return descriptions.values().stream().findFirst().map(Phrase::text);
    }

    /**
     * Describes the first new conflict. A conflict is new if {@code previous} has none for the same broker and view.
     */
    Optional<String> firstAddedSince(AddressConflicts previous) {
        return descriptions.keySet().stream()
                .filter(key -> !previous.descriptions.containsKey(key))
                .findFirst()
                .map(descriptions::get)
                .map(Phrase::text);
    }
}
