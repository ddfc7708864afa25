package io.namesrv.server.admin;

import io.netty.handler.codec.http.HttpResponseStatus;

/**
 * The endpoint that returns the addresses of the name servers to brokers and clients that have no {@code namesrvAddr}.
 * They request {@code /rocketmq/nsaddr} by default. Users can choose another name ({@code
 * rocketmq.namesrv.domain.subgroup}), and a unit name is added to it. The endpoint therefore accepts any name. It
 * requires no token, because brokers and clients do not send a token.
 */
public final class NameServerAddressEndpoint {
    private final String list;

    /**
     * Creates the endpoint.
     *
     * @param list the addresses as {@code host:port;host:port}; empty to disable the endpoint
     */
    public NameServerAddressEndpoint(String list) {
        this.list = list;
    }

    public void addTo(Router router) {
        router.addUnauthenticated("/rocketmq/*", request -> {
            if (list.isEmpty()) {
                throw AdminException.notFound(
                        "no_list", "this server does not provide a list of name servers", "set nsaddrList");
            }
            return AdminResponse.text(HttpResponseStatus.OK, list);
        });
    }
}
