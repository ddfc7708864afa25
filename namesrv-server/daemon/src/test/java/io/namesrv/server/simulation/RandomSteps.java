package io.namesrv.server.simulation;

import io.namesrv.server.simulation.SimulatedBroker.Stop;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.simulation.Step.Broker;
import io.namesrv.server.simulation.Step.ConnectServers;
import io.namesrv.server.simulation.Step.CrashServer;
import io.namesrv.server.simulation.Step.Cut;
import io.namesrv.server.simulation.Step.CutServers;
import io.namesrv.server.simulation.Step.Delay;
import io.namesrv.server.simulation.Step.DeleteKey;
import io.namesrv.server.simulation.Step.DeleteTopic;
import io.namesrv.server.simulation.Step.Drain;
import io.namesrv.server.simulation.Step.Elect;
import io.namesrv.server.simulation.Step.FreezeBroker;
import io.namesrv.server.simulation.Step.MoveBroker;
import io.namesrv.server.simulation.Step.PutKey;
import io.namesrv.server.simulation.Step.RepairNetwork;
import io.namesrv.server.simulation.Step.SetClock;
import io.namesrv.server.simulation.Step.StartBesideSlowPeers;
import io.namesrv.server.simulation.Step.StartBroker;
import io.namesrv.server.simulation.Step.StartServer;
import io.namesrv.server.simulation.Step.StopBroker;
import io.namesrv.server.simulation.Step.StopServer;
import io.namesrv.server.simulation.Step.Suspend;
import io.namesrv.server.simulation.Step.UndoDrain;
import io.namesrv.server.simulation.Step.UpdateTopic;
import io.namesrv.server.simulation.Step.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Creates random sequences. Most steps concern one group and one server, so that their effects meet. */
final class RandomSteps {
    private final Random random;
    private final Kind mainGroup;

    private RandomSteps(Random random) {
        this.random = random;
        this.mainGroup = random.nextInt(4) == 0 ? Kind.ACTING_MASTER : pick(List.of(Kind.values()));
    }

    static List<Step> sequence(Random random) {
        RandomSteps generator = new RandomSteps(random);
        List<Step> steps = new ArrayList<>();
        for (int remaining = 5 + random.nextInt(20); remaining > 0; remaining--) {
            steps.addAll(generator.next());
        }
        return steps;
    }

    private List<Step> next() {
        Kind group = random.nextInt(4) > 0 ? mainGroup : pick(List.of(Kind.values()));
        Broker broker = new Broker(group, random.nextBoolean() ? 0 : random.nextInt(group.size));
        // In the other groups, a change of roles often ends a drain before the restarted master registers.
        Broker master = new Broker(random.nextInt(3) > 0 ? Kind.VERSION_4 : group, 0);
        int server = random.nextBoolean() ? 0 : pick(Step.ALL_SERVERS);
        Step stopBroker = random.nextInt(4) == 0
                ? new FreezeBroker(broker)
                : new StopBroker(broker, pick(List.of(Stop.values())));
        Step startBroker = new StartBroker(broker);
        Step stopServer = random.nextInt(3) == 0 ? new CrashServer(server) : new StopServer(server);
        Step startServer = random.nextInt(20) == 0
                ? new StartBesideSlowPeers(server)
                : new StartServer(server, random.nextInt(4) > 0);
        Step pause = new Suspend(server, pick(List.of(7, 20, 45, 130)));
        Step drain = new Drain(group, servers());
        Step drainAtPeers = new Drain(
                group,
                Step.ALL_SERVERS.stream().filter(other -> other != server).toList());
        Step undo = new UndoDrain(group, servers());
        Step put = new PutKey(1 + random.nextInt(8), servers());
        Step isolate = new CutServers(server, servers());
        Step connect = new ConnectServers();
        String topic = pick(Step.TOPICS);
        if (random.nextInt(250) == 0) { // rare, because a stall takes real time
            return List.of(new Suspend(server, 4), stopBroker, new Wait(5));
        }
        return switch (random.nextInt(49)) {
            case 0, 1, 2, 3 -> List.of(update(group, topic));
            case 4 -> List.of(update(group, topic), new DeleteTopic(topic, servers()));
            case 5, 6 -> List.of(stopBroker, time());
            case 7, 8 -> List.of(startBroker);
            case 9 -> List.of(stopBroker, startBroker);
            case 10, 11 -> List.of(new Elect(new Broker(group, random.nextInt(group.size))));
            case 12 -> List.of(drain);
            case 13 -> List.of(undo);
            case 14 -> List.of(drain, undo, stopServer, startServer);
            case 15 -> List.of(put);
            case 16 -> List.of(put, new DeleteKey(servers()));
            case 17 -> List.of(stopServer);
            case 18 -> List.of(startServer);
            case 19 -> List.of(stopServer, startServer);
            case 20 -> List.of(new Cut(broker, server, random.nextBoolean()));
            case 21 -> List.of(new Cut(broker, server, true), time(), update(group, topic));
            case 22 -> List.of(new RepairNetwork());
            case 23, 24 ->
                List.of(update(group, topic), stopServer, update(group, topic), stopBroker, startServer, time());
            case 25 -> List.of(drain, stopServer, stopBroker, startServer, startBroker);
            case 26, 27 -> List.of(new Delay(broker, server, pick(List.of(7, 8, 8, 14, 70))), time());
            case 28 -> List.of(pause, time());
            case 29 -> List.of(stopBroker, pause, time());
            case 30 -> List.of(new FreezeBroker(broker), time(), startBroker);
            case 31 -> List.of(isolate);
            case 32 -> List.of(connect);
            case 33, 34 ->
                List.of(stopServer, pick(List.of(drain, undo, put)), isolate, startServer, time(), connect, time());
            case 35 -> List.of(new SetClock(pick(Step.ALL_SERVERS), pick(List.of(-600, 20, 86_400))), put);
            case 36 -> List.of(new MoveBroker(broker), time());
            case 37 -> repeatedPauses(server, stopBroker);
            case 38 ->
                List.of(new Cut(new Broker(group, 0), server, false), pick(List.of(drainAtPeers, undo)), new Wait(60));
            case 39 -> restartOfHungMaster(master);
            case 40 -> missedRestart(master);
            case 41 ->
                List.of(
                        new Drain(master.group(), servers()),
                        pause,
                        new StopBroker(master, Stop.KILL),
                        new StartBroker(master),
                        new Wait(60));
            case 42 -> List.of(pause, pick(List.of(drain, undo, put)), time());
            case 43 -> List.of(stopServer, startServer, drain, stopBroker, time(), startBroker);
            default -> List.of(time());
        };
    }

    /** A hung master is drained, and is restarted after all servers. */
    static List<Step> restartOfHungMaster(Broker master) {
        List<Step> steps =
                new ArrayList<>(List.of(new FreezeBroker(master), new Drain(master.group(), Step.ALL_SERVERS)));
        steps.addAll(rollingRestart(5));
        steps.addAll(List.of(new StopBroker(master, Stop.KILL), new StartBroker(master), new Elect(master)));
        return steps;
    }

    /** The last server misses the restart of a drained master. Then all servers restart. */
    static List<Step> missedRestart(Broker master) {
        List<Step> steps = new ArrayList<>(List.of(
                new Drain(master.group(), Step.ALL_SERVERS),
                new Cut(master, 2, true),
                new StopBroker(master, Stop.KILL),
                new StartBroker(master),
                new RepairNetwork()));
        steps.addAll(rollingRestart(SimulatedBroker.PERIOD_SECONDS));
        return steps;
    }

    private static List<Step> rollingRestart(int waitSeconds) {
        List<Step> steps = new ArrayList<>();
        for (int server : Step.ALL_SERVERS) {
            steps.addAll(List.of(new StopServer(server), new StartServer(server, true), new Wait(waitSeconds)));
        }
        return steps;
    }

    static List<Step> repeatedPauses(int server, Step stopBroker) {
        List<Step> steps = new ArrayList<>();
        for (int pause = 0; pause < 5; pause++) {
            steps.addAll(List.of(new Suspend(server, 6), new Wait(24)));
        }
        steps.add(1, stopBroker);
        return steps;
    }

    private Step time() {
        return new Wait(pick(List.of(1, 2, 3, 5, 8, 12, 17, 24, 33, 60, 130)));
    }

    private Step update(Kind group, String topic) {
        return new UpdateTopic(group, topic, 1 + random.nextInt(8), random.nextInt(5) > 0 ? 6 : 4);
    }

    private List<Integer> servers() {
        return random.nextBoolean()
                ? Step.ALL_SERVERS
                : pick(List.of(List.of(0), List.of(0), List.of(1), List.of(0, 1), List.of(1, 2), List.of(2)));
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
