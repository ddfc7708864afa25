package io.namesrv.server.admin;

import io.netty.handler.codec.http.HttpHeaderNames;
import java.nio.charset.StandardCharsets;

/**
 * The endpoint that returns the addresses of the name servers to brokers and clients that have no {@code namesrvAddr}.
 * They request {@code /rocketmq/nsaddr} by default. Users can choose another name ({@code
 * rocketmq.namesrv.domain.subgroup}), and a unit name is added to it. The endpoint therefore accepts any name. It
 * requires no token, because brokers and clients do not send a token.
 */
public final class NameServerAddressEndpoint {
    private final NameServerList servers;

    public NameServerAddressEndpoint(NameServerList servers) {
        this.servers = servers;
    }

    public void addTo(Router router) {
        router.addUnauthenticated("/rocketmq/*", request -> {
            String list = String.join(";", servers.current());
            if (list.isEmpty()) {
                throw AdminException.notFound(
                        "no_list",
                        "this server does not provide a list of name servers",
                        "set nsaddrList, nsaddrFile or nsaddrDns");
            }
            // RocketMQ's Go client would take the final line feed as a part of the last address.
            boolean goClient =
                    request.headers().get(HttpHeaderNames.USER_AGENT, "").startsWith("Go-http-client");
            byte[] body = (goClient ? list : list + "\n").getBytes(StandardCharsets.UTF_8);
            return AdminResponse.of("text/plain; charset=utf-8", body).with("Vary", "User-Agent");
        });
    }
}
