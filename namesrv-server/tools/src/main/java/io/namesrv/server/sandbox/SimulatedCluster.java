package io.namesrv.server.sandbox;

import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.netty.ManagedConnection;
import io.namesrv.remoting.netty.RemotingClient;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.bench.FakeBroker;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.process.JobScheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The brokers and clients of {@code mqnamesrv demo}. They only contact the name server, and move no messages. */
public final class SimulatedCluster implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A program with its own connection, over which it repeats a request. */
    private record Program(RemotingClient client, ManagedConnection connection, RemotingCommand repeated) {}

    private final String server;
    private final List<String> topics;
    private final List<String> brokers = new ArrayList<>();
    private final Map<String, Program> programs = new ConcurrentHashMap<>();
    private final JobScheduler scheduler = new JobScheduler("namesrv-demo");

    /** Creates a cluster whose brokers all have these topics. */
    public SimulatedCluster(String server, List<String> topics) {
        this.server = server;
        this.topics = topics;
        scheduler.scheduleWithFixedDelay(
                INTERVAL,
                "simulation",
                () -> programs.values().forEach(program -> {
                    var ignored = program.connection().send(program.repeated(), TIMEOUT);
                }));
    }

    /** Configures the server as the only one of its cluster, so that the commands that it suggests contain its address. */
    public void configureServerList() throws IOException {
        RemotingCommand update = RemotingCommand.request(RequestCode.UPDATE_NAMESRV_CONFIG, Map.of())
                .withBody((ConfigKeys.NSADDR_LIST.name() + "=" + server).getBytes(StandardCharsets.UTF_8));
        try (RemotingClient client = new RemotingClient(ClientOptions.DEFAULT, Optional::empty)) {
            send("the operator", client.connection(server), update);
        }
    }

    /** Starts a master, or restarts it at its previous address. */
    public void startBroker(String name) throws IOException {
        if (!brokers.contains(name)) {
            brokers.add(name);
        }
        FakeBroker broker = new FakeBroker("demo", name, brokers.indexOf(name) + 1);
        start(name, broker.registration(topics, 0, false), broker.request(RequestCode.BROKER_HEARTBEAT));
    }

    /** Starts a client that polls the route of a topic. */
    public void startClient(String name, String topic) throws IOException {
        RemotingCommand query = RemotingCommand.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, Map.of("topic", topic));
        start(name, query, query);
    }

    private void start(String name, RemotingCommand first, RemotingCommand repeated) throws IOException {
        RemotingClient client = new RemotingClient(ClientOptions.DEFAULT, Optional::empty);
        Program program = new Program(client, client.connection(server), repeated);
        programs.put(name, program);
        send(name, program.connection(), first);
    }

    private static void send(String name, ManagedConnection connection, RemotingCommand request) throws IOException {
        RemotingCommand response = connection.send(request, TIMEOUT).join().command();
        if (response.code() != ResponseCode.SUCCESS) {
            throw new IOException(name + " got the response code " + response.code());
        }
    }

    /** Closes the connection of a broker or client without notice, as a crash does. */
    public void crash(String name) {
        Program program = programs.remove(name);
        if (program != null) {
            program.client().close(Duration.ZERO);
        }
    }

    @Override
    public void close() {
        scheduler.close();
        List.copyOf(programs.keySet()).forEach(this::crash);
    }
}
