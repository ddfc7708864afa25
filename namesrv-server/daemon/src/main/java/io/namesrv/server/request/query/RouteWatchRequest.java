package io.namesrv.server.request.query;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.route.view.AddressView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A route query that waits for a change of any of several topics. The request and the response contain one line {@code
 * TOPIC VERSION} per topic. The response lists only the changed topics, and the client queries their routes as usual.
 */
final class RouteWatchRequest {
    /**
     * The header field that marks a watch request and its response. The value is the ID of the watch, which is unique
     * per connection.
     */
    static final String FIELD = "routeWatch";

    private static final int TOPICS_MAX = 10_000;
    private static final Pattern LINE = Pattern.compile("([!-~]{1,255}) ([!-~]{1,64})\n");

    /** A placeholder version that never equals the version of a route. */
    private static final EpochVersion OUTDATED = new EpochVersion("", 0);

    /** The estimated heap of a deferred request without its topics. */
    private static final int REQUEST_BYTES = 1024;

    /** The estimated heap bytes per topic, excluding the name. Assumes that no other client watches the topic. */
    private static final int TOPIC_BYTES = 240;

    private final RouteQueryService queryService;
    private final Supplier<AddressView> view;
    private final long id;
    private final List<String> topics = new ArrayList<>();
    private final List<EpochVersion> knownVersions = new ArrayList<>();

    RouteWatchRequest(RemotingCommand request, RouteQueryService queryService, Supplier<AddressView> view)
            throws RemotingCommandException {
        this.queryService = queryService;
        this.view = view;
        this.id = request.fields().requiredLong(FIELD);
        String body = new String(request.bodyBytes(), StandardCharsets.ISO_8859_1);
        Matcher line = LINE.matcher(body);
        for (int position = 0; position < body.length(); position = line.end()) {
            if (topics.size() == TOPICS_MAX) {
                throw invalidLine("at most " + TOPICS_MAX + " topics");
            }
            if (!line.region(position, body.length()).lookingAt()) {
                throw invalidLine("a topic, a blank, a version and a line feed");
            }
            String topic = line.group(1);
            EpochVersion current = queryService.version(topic);
            topics.add(topic);
            knownVersions.add(format(current).equals(line.group(2)) ? current : OUTDATED);
        }
    }

    private RemotingCommandException invalidLine(String expected) {
        return new RemotingCommandException(
                ResponseCode.SYSTEM_ERROR, "line " + (topics.size() + 1) + " of the route watch: expected " + expected);
    }

    private String format(EpochVersion version) {
        return version.number() < 0 ? "none" : version.textFor(view.get());
    }

    long id() {
        return id;
    }

    List<String> topics() {
        return topics;
    }

    /** Returns the estimated heap that this request occupies while it waits. */
    int bytes() {
        return REQUEST_BYTES
                + topics.stream()
                        .mapToInt(topic -> TOPIC_BYTES + topic.length())
                        .sum();
    }

    boolean hasChanges() {
        for (int i = 0; i < topics.size(); i++) {
            if (!queryService.version(topics.get(i)).isEquivalentTo(knownVersions.get(i))) {
                return true;
            }
        }
        return false;
    }

    RemotingCommand toResponse() {
        StringBuilder body = new StringBuilder();
        for (int i = 0; i < topics.size(); i++) {
            EpochVersion current = queryService.version(topics.get(i));
            if (!current.isEquivalentTo(knownVersions.get(i))) {
                body.append(topics.get(i)).append(' ').append(format(current)).append('\n');
            }
        }
        return RemotingCommand.success(body.toString().getBytes(StandardCharsets.US_ASCII))
                .withExtField(FIELD, Long.toString(id));
    }
}
