package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DeflatedBodies;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Kinds of invalid or excessive input, for tests that the server keeps working while it receives them. Each {@link
 * #run} completes on the calling thread.
 */
enum MisbehavingPeers {
    /** Malformed frames, for which the server closes the connection. */
    BAD_FRAMES {
        @Override
        void run(int port, Random random) throws IOException {
            for (byte[] frame : List.of(
                    new byte[] {-1, -1, -1, -1},
                    new byte[] {0x7F, -1, -1, -1, 0, 0, 0, 0},
                    new byte[] {0, 0, 0, 3, 0, 0, 0},
                    new byte[] {0, 0, 0, 8, 0, 0, 0, 4, '{', '{', '{', '{'},
                    new byte[] {0, 0, 0, 8, 9, 0, 0, 4, 1, 2, 3, 4},
                    "GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII))) {
                try (DaemonConnection peer = new DaemonConnection(port)) {
                    peer.writeBytes(frame);
                    peer.isClosedByServer();
                }
            }
        }
    },

    /** Well-formed requests with invalid content. The connection stays open. */
    BAD_REQUESTS {
        @Override
        void run(int port, Random random) throws IOException {
            TestBroker broker = TestBroker.master().name("evil\n2026-01-01 ERROR forged");
            try (DaemonConnection peer = new DaemonConnection(port)) {
                for (Request request : List.of(
                        broker.register(),
                        TestBroker.master().register().body("{\"topicConfigSerializeWrapper\":" + "[".repeat(1000)),
                        TestBroker.master().addr("nowhere").register(),
                        Request.of(random.nextInt(1, 20_000) + 10_000),
                        Request.of(REGISTER_BROKER),
                        Request.of(UPDATE_NAMESRV_CONFIG).body("a=b"))) {
                    peer.request(request);
                }
            }
        }
    },

    /** Compressed registrations of 60 KiB that inflate to 60 MiB. */
    COMPRESSION_BOMBS {
        @Override
        void run(int port, Random random) throws IOException {
            Request request = TestBroker.numbered(9_999)
                    .with("compressed", true)
                    .register()
                    .body(BOMB);
            for (int i = 0; i < 4; i++) {
                try (DaemonConnection peer = new DaemonConnection(port)) {
                    peer.sendAll(Collections.nCopies(4, request));
                    peer.nextReply();
                }
            }
        }
    },

    /** Many registrations in a row, each with 1 MiB of useless data. */
    LARGE_REGISTRATIONS {
        @Override
        void run(int port, Random random) throws IOException {
            Request request = TestBroker.numbered(9_000 + random.nextInt(900))
                    .cluster("hogs")
                    .register()
                    .body("{\"nothing\":\"" + "x".repeat(1 << 20) + "\"}");
            try (DaemonConnection first = new DaemonConnection(port);
                    DaemonConnection second = new DaemonConnection(port)) {
                for (DaemonConnection peer : List.of(first, second)) {
                    peer.sendAll(Collections.nCopies(8, request));
                }
                first.nextReply();
                second.nextReply();
            }
        }
    },

    /** Large frames that are started and never completed. */
    INCOMPLETE_FRAMES {
        @Override
        void run(int port, Random random) throws IOException {
            List<DaemonConnection> peers = new ArrayList<>();
            try {
                for (int i = 0; i < 40; i++) {
                    DaemonConnection peer = new DaemonConnection(port);
                    peers.add(peer);
                    peer.writeBytes(new byte[] {0, (byte) 0xF0, 0, 0, 0, 0, 0, 100, '{'});
                    peer.writeBytes(new byte[random.nextInt(60_000)]);
                }
            } finally {
                closeAll(peers);
            }
        }
    },

    /** Many requests with large responses that the client does not read. */
    SLOW_READERS {
        @Override
        void run(int port, Random random) throws IOException {
            List<DaemonConnection> peers = new ArrayList<>();
            try {
                for (int i = 0; i < 20; i++) {
                    DaemonConnection peer = new DaemonConnection(port);
                    peers.add(peer);
                    peer.sendAll(Collections.nCopies(
                            500,
                            Request.of(
                                    random.nextBoolean()
                                            ? GET_ALL_TOPIC_LIST_FROM_NAMESERVER
                                            : GET_BROKER_CLUSTER_INFO)));
                }
                peers.getLast().isClosedByServer(); // waits for the first byte of a response
            } finally {
                closeAll(peers);
            }
        }
    };

    private static final byte[] BOMB = DeflatedBodies.deflate(new byte[60 << 20]);

    /** Sends the input once. Can throw if the server closes a connection early. */
    abstract void run(int port, Random random) throws IOException;

    private static void closeAll(List<DaemonConnection> peers) throws IOException {
        for (DaemonConnection peer : peers) {
            peer.reset();
        }
    }
}
