package io.namesrv.watch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.InvokeCallback;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.netty.ResponseFuture;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Sends the requests of one watch over the connection of a client, so that the client's ACL and TLS settings apply. */
final class WatchProtocol {
    /** The version with which a topic is first requested. */
    static final String UNKNOWN_VERSION = "0";

    /** The version of a topic that does not exist. */
    static final String NO_ROUTE = "none";

    static final int TOPICS_MAX = 10_000;
    static final Pattern VALID_TOPIC = Pattern.compile("[!-~]{1,255}");

    private static final int GET_ROUTEINFO_BY_TOPIC = 105;
    private static final long RESPONSE_TIMEOUT_MILLIS = 3000;
    private static final Pattern LINE = Pattern.compile("([!-~]+) ([!-~]+)\n");

    /** Distinguishes the watches of clients that share a connection. */
    private final long id = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);

    /** The header fields. The ACL hook of early 4.9 clients signs only the fields of a {@link CommandCustomHeader}. */
    @SuppressWarnings({"UnusedVariable", "FieldCanBeStatic"}) // RocketMQ reads the fields through reflection
    private static final class Header implements CommandCustomHeader {
        /** Apache's name server treats the request as a query for this topic, and logs nothing. */
        private final String topic = "RMQ_SYS_ROUTE_WATCH";

        private final long routeWatch;
        private final long routeWaitMillis;

        Header(long routeWatch, long routeWaitMillis) {
            this.routeWatch = routeWatch;
            this.routeWaitMillis = routeWaitMillis;
        }

        @Override
        public void checkFields() {}
    }

    /** Sends asynchronously, because the timeout of a synchronous request would close the client's connection. */
    CompletableFuture<Map<String, String>> send(
            MQClientInstance client, Map<String, String> versions, Duration maxWait) {
        StringBuilder body = new StringBuilder();
        versions.forEach((topic, version) ->
                body.append(topic).append(' ').append(version).append('\n'));
        RemotingCommand request =
                RemotingCommand.createRequestCommand(GET_ROUTEINFO_BY_TOPIC, new Header(id, maxWait.toMillis()));
        request.setBody(body.toString().getBytes(StandardCharsets.US_ASCII));
        Callback callback = new Callback();
        try {
            client.getMQClientAPIImpl()
                    .getRemotingClient()
                    .invokeAsync(null, request, maxWait.toMillis() + RESPONSE_TIMEOUT_MILLIS, callback);
        } catch (RemotingException e) {
            callback.operationFail(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            callback.operationFail(e);
        }
        return callback.response.thenApply(WatchProtocol::parse);
    }

    private static Map<String, String> parse(RemotingCommand response) {
        Map<String, String> fields = response.getExtFields();
        if (fields == null || !fields.containsKey("routeWatch")) {
            throw new UnsupportedOperationException("the name server does not accept the watch: code="
                    + response.getCode() + " remark=" + response.getRemark());
        }
        Map<String, String> changes = new HashMap<>();
        if (response.getBody() != null) {
            Matcher line = LINE.matcher(new String(response.getBody(), StandardCharsets.US_ASCII));
            while (line.find()) {
                changes.put(line.group(1), line.group(2));
            }
        }
        return changes;
    }

    private static final class Callback implements InvokeCallback {
        final CompletableFuture<RemotingCommand> response = new CompletableFuture<>();

        @Override
        public void operationComplete(ResponseFuture result) {
            if (result.getResponseCommand() == null) {
                operationFail(new IOException("no response from the name server", result.getCause()));
            } else {
                response.complete(result.getResponseCommand());
            }
        }

        /** Newer 5.x clients report a failed connection only here. */
        @Override
        public void operationFail(Throwable failure) {
            response.completeExceptionally(failure);
        }
    }
}
