package io.namesrv.server.bench;

import io.namesrv.remoting.protocol.ResponseCode;
import java.io.IOException;

/** Route queries that find out whether all simulated brokers are removed. The queried topics cover all brokers. */
final class RemovalProbe implements Requests {
    private final Names names;
    private final Layout layout;
    private int removedBrokers;

    RemovalProbe(Names names, Layout layout) {
        this.names = names;
        this.layout = layout;
    }

    boolean allRemoved() {
        return removedBrokers >= layout.brokers();
    }

    @Override
    public int write(LoadConnection connection, int opaque) {
        connection.write(Requests.encode(
                RouteQueries.request(names.topic(removedBrokers)).withOpaque(opaque)));
        return removedBrokers;
    }

    @Override
    public void check(int topic, FrameReader response) throws IOException {
        if (response.code() != ResponseCode.SUCCESS) {
            response.expectCode(ResponseCode.TOPIC_NOT_EXIST);
            removedBrokers = topic + layout.brokersPerTopic();
        }
    }
}
