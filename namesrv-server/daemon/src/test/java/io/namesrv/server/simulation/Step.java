package io.namesrv.server.simulation;

import io.namesrv.server.simulation.SimulatedGroup.Kind;
import java.util.List;

/**
 * An event in a cluster. A step that does not apply to the current state does nothing, so any steps can be omitted. The
 * changes of operators reach those of their {@code servers} that run, and wait at those that are paused.
 */
sealed interface Step {
    List<Integer> ALL_SERVERS = List.of(0, 1, 2);
    List<String> TOPICS = List.of("orders", "payments", "audit", "events", "alerts");

    /** A member of a group. */
    record Broker(Kind group, int index) {
        @Override
        public String toString() {
            return group + "/" + index;
        }
    }

    sealed interface OfBroker extends Step {
        Broker broker();
    }

    record StopBroker(Broker broker, SimulatedBroker.Stop how) implements OfBroker {}

    record FreezeBroker(Broker broker) implements OfBroker {}

    /** Starts a stopped broker, or thaws a frozen one. */
    record StartBroker(Broker broker) implements OfBroker {}

    /** The machine of a broker fails, and the broker starts with its data at a new address. */
    record MoveBroker(Broker broker) implements OfBroker {}

    record Elect(Broker broker) implements OfBroker {}

    record Cut(Broker broker, int server, boolean silently) implements OfBroker {}

    /** The requests of a broker reach a server late. */
    record Delay(Broker broker, int server, int seconds) implements OfBroker {}

    sealed interface OfOperator extends Step {}

    record UpdateTopic(Kind group, String topic, int queues, int perm) implements OfOperator {}

    record DeleteTopic(String topic, List<Integer> servers) implements OfOperator {}

    record Drain(Kind group, List<Integer> servers) implements OfOperator {}

    record UndoDrain(Kind group, List<Integer> servers) implements OfOperator {}

    record PutKey(int value, List<Integer> servers) implements OfOperator {}

    record DeleteKey(List<Integer> servers) implements OfOperator {}

    sealed interface OfServer extends Step {
        int server();
    }

    record StopServer(int server) implements OfServer {}

    /** A server ends without writing any further file. */
    record CrashServer(int server) implements OfServer {}

    record StartServer(int server, boolean withDisk) implements OfServer {}

    /** A server starts with its disk. Its peers respond only after it has stopped waiting for them. */
    record StartBesideSlowPeers(int server) implements OfServer {}

    /** A server stands still during the next steps: a stall if it lasts at most 5 seconds, and otherwise a pause. */
    record Suspend(int server, int seconds) implements OfServer {}

    /** Sets the system clock of a running server to this offset from the true time. */
    record SetClock(int server, int offsetSeconds) implements OfServer {}

    /** Cuts the links between a server and some others. */
    record CutServers(int server, List<Integer> peers) implements OfServer {}

    /** Repairs the links between the servers. */
    record ConnectServers() implements Step {}

    /** Repairs the links of the brokers. */
    record RepairNetwork() implements Step {}

    record Wait(int seconds) implements Step {}
}
