package io.namesrv.server.cluster.compare;

import io.namesrv.core.data.ClusterInfo;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.netty.NoResponseException;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.client.Answer;
import io.namesrv.server.client.Answers;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.NamesrvClientOptions;
import io.namesrv.server.client.RestoredWritePerm;
import io.namesrv.server.client.RouteAnswer;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Queries one server over its own connection. After 20 consecutive route queries without a response, the probe stops
 * sending route queries, so that an unresponsive server does not delay the comparison. Call {@link #reset} to allow
 * route queries again. Thread-safe.
 */
public final class ServerProbe implements AutoCloseable {
    /** The number of consecutive route queries without a response after which the probe stops sending route queries. */
    private static final int MAX_CONSECUTIVE_TIMEOUTS = 20;

    private final String address;
    private final NamesrvClient client;
    private long routeQueries;
    private long failedRouteQueries;
    private int consecutiveTimeouts;
    private String firstFailure = "";
    private boolean reached;
    private Optional<ServerReply<SortedMap<String, String>>> configRejection = Optional.empty();

    private ServerProbe(String address, CompareOptions options, Supplier<Optional<SslContext>> tls) {
        this.address = address;
        this.client = new NamesrvClient(
                        address,
                        NamesrvClientOptions.DEFAULT
                                .withRequestTimeout(options.requestTimeout())
                                .withRemoting(ClientOptions.DEFAULT.withCredentials(options.credentials())),
                        tls)
                .inAddressView(options.view());
    }

    /**
     * Creates a probe for each address, without connecting.
     *
     * @throws IllegalArgumentException if an address is invalid
     */
    public static List<ServerProbe> of(
            List<String> addresses, CompareOptions options, Supplier<Optional<SslContext>> tls) {
        List<ServerProbe> probes = new ArrayList<>();
        try {
            addresses.forEach(address -> probes.add(new ServerProbe(address, options, tls)));
        } catch (IllegalArgumentException e) {
            probes.forEach(ServerProbe::close);
            throw e;
        }
        return probes;
    }

    public String address() {
        return address;
    }

    /** Resets the counters before a comparison. */
    public synchronized void reset() {
        routeQueries = 0;
        failedRouteQueries = 0;
        consecutiveTimeouts = 0;
        firstFailure = "";
        reached = false;
    }

    /** Returns whether the server has responded since the last {@link #reset}, even if only with an error. */
    public synchronized boolean reached() {
        return reached;
    }

    CompletableFuture<ServerReply<ClusterInfo>> clusterInfo() {
        return toReply(client.askAllForClusterInfo());
    }

    CompletableFuture<ServerReply<List<String>>> topicList() {
        return toReply(client.askAllForTopicList());
    }

    public CompletableFuture<ServerReply<SortedMap<String, String>>> settings(String namespace) {
        return toReply(client.askAllForKVList(namespace))
                .thenApply(reply -> new ServerReply<>(
                        reply.value().map(table -> table.orElseGet(Collections::emptySortedMap)),
                        reply.failure(),
                        reply.rejected()));
    }

    /**
     * Queries the settings of the server. If the server rejects the request, the probe does not repeat it, because
     * servers log each request that they deny.
     */
    synchronized CompletableFuture<ServerReply<SortedMap<String, String>>> config() {
        return configRejection
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> toReply(client.askAllForNamesrvConfig()).thenApply(this::rememberRejection));
    }

    private synchronized ServerReply<SortedMap<String, String>> rememberRejection(
            ServerReply<SortedMap<String, String>> reply) {
        configRejection = Optional.of(reply).filter(ServerReply::rejected);
        return reply;
    }

    /** Restores or removes the write permission of a broker and returns the number of changed topics. */
    public CompletableFuture<ServerReply<Long>> writePerm(boolean add, String brokerName) {
        return toReply(add ? client.addWritePerm(brokerName) : client.wipeWritePerm(brokerName));
    }

    /** See {@link NamesrvClient#restoreWritePerm}. */
    public CompletableFuture<ServerReply<Optional<RestoredWritePerm>>> restoreWritePerm(String brokerName) {
        return toReply(client.restoreWritePerm(brokerName));
    }

    /** Queries the route of a topic; empty if there is no valid response. */
    CompletableFuture<Optional<RouteAnswer>> route(String topic) {
        if (!startRouteQuery()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return client.askEachForRoute(topic).handle((responses, thrown) -> {
            if (responses == null) {
                recordResult(false, true, String.valueOf(thrown.getMessage()));
                return Optional.empty();
            }
            Optional<IOException> failure =
                    responses.failures().values().stream().findFirst();
            Optional<Answer<RouteAnswer>> response =
                    responses.given().values().stream().findFirst();
            recordResult(
                    response.isPresent(),
                    failure.filter(NoResponseException.class::isInstance).isPresent(),
                    failure.map(IOException::getMessage).orElse(""));
            return response.map(Answer::value);
        });
    }

    /** Measures the response time of a route query; empty if there is no valid response. */
    CompletableFuture<Optional<Duration>> responseTime(String topic) {
        return client.askEachForRoute(topic)
                .handle((responses, thrown) -> Optional.ofNullable(responses)
                        .flatMap(all -> all.given().values().stream().findFirst())
                        .map(Answer::took));
    }

    private synchronized boolean startRouteQuery() {
        routeQueries++;
        if (consecutiveTimeouts < MAX_CONSECUTIVE_TIMEOUTS) {
            return true;
        }
        failedRouteQueries++;
        return false;
    }

    private synchronized void recordResult(boolean succeeded, boolean timedOut, String failure) {
        consecutiveTimeouts = timedOut ? consecutiveTimeouts + 1 : 0;
        if (!succeeded) {
            failedRouteQueries++;
            firstFailure = firstFailure.isEmpty() ? UntrustedText.sanitizeForLog(failure) : firstFailure;
        }
    }

    private <T> CompletableFuture<ServerReply<T>> toReply(CompletableFuture<Answers<T>> pending) {
        return pending.handle((responses, thrown) -> {
            if (responses == null) {
                return ServerReply.failed(String.valueOf(thrown.getMessage()));
            }
            ServerReply<T> reply = responses.given().values().stream()
                    .findFirst()
                    .map(response -> ServerReply.of(response.value()))
                    .orElseGet(() -> responses.failures().values().stream()
                            .findFirst()
                            .map(ServerReply::<T>failed)
                            .orElse(ServerReply.failed("not queried")));
            recordReply(reply);
            return reply;
        });
    }

    private synchronized void recordReply(ServerReply<?> reply) {
        reached |= reply.value().isPresent() || reply.rejected();
    }

    /** Describes how many route queries failed, with the first reason; empty if none failed. */
    public synchronized Optional<String> describeFailures() {
        return failedRouteQueries == 0
                ? Optional.empty()
                : Optional.of(failedRouteQueries + " of " + routeQueries + " queries failed, first: " + firstFailure);
    }

    @Override
    public void close() {
        client.close();
    }
}
