package io.namesrv.server.support;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;

import io.namesrv.remoting.protocol.RemotingCommand;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Fakes of name servers that provide only the responses that clients get. They relay the data of a running daemon. */
public enum OlderPeer {
    /** A release of this project that does not provide its tables. */
    EARLIER_RELEASE,
    /** Cannot list namespaces. */
    APACHE_5,
    /** Also lacks the acting-master flag, and does not respond to a query for the members of a group. */
    APACHE_4;

    public FakeNamesrv relaying(TestDaemon daemon) throws IOException {
        return FakeNamesrv.unresponsive().respondWith(request -> respond(daemon, request));
    }

    public CompletableFuture<RemotingCommand> respond(TestDaemon daemon, RemotingCommand request) {
        if (this == APACHE_4 && request.code() == GET_BROKER_MEMBER_GROUP) {
            return new CompletableFuture<>();
        }
        Request relayed = Request.of(request.code()).body(request.bodyBytes());
        for (Map.Entry<String, String> field : request.extFields().entrySet()) {
            relayed = relayed.with(field.getKey(), field.getValue());
        }
        relayed = relayed.without("routeTable");
        try (DaemonConnection connection = daemon.connect()) {
            Reply reply = connection.request(this == EARLIER_RELEASE ? relayed : relayed.without("listNamespaces"));
            String body = this == APACHE_4 ? reply.body().replaceAll(",\"enableActingMaster\":\\w+", "") : reply.body();
            return CompletableFuture.completedFuture(
                    reply.code() == 0 ? FakeNamesrv.body(body) : RemotingCommand.error(reply.code(), reply.remark()));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
