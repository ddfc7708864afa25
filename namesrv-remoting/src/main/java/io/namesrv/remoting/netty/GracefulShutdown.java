package io.namesrv.remoting.netty;

import io.namesrv.remoting.CloseReason;
import io.namesrv.remoting.RequestDispatcher;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Closes the connections of a stopping server after their requests are answered. See {@link RemotingServer#stop}. */
final class GracefulShutdown {
    /** The additional time that each remaining shutdown step may take once the deadline has passed. */
    static final Duration FINAL_WAIT = Duration.ofSeconds(1);

    /** The period at the end of the shutdown timeout in which the server reads no more requests. */
    private static final Duration NO_READ_PERIOD = Duration.ofSeconds(1);

    private final Collection<NettyConnection> connections;
    private final RequestDispatcher dispatcher;

    GracefulShutdown(OpenConnections openConnections, RequestDispatcher dispatcher) {
        this.connections = openConnections.all();
        this.dispatcher = dispatcher;
    }

    /** Returns whether all responses were sent before {@link System#nanoTime()} reached the deadline. */
    boolean run(long deadline) {
        await(this::isAllAnswered, deadline - NO_READ_PERIOD.toNanos());
        connections.forEach(GracefulShutdown::stopReading);
        boolean allAnswered = await(this::isAllAnswered, deadline);
        if (!allAnswered) {
            dispatcher.rejectQueued();
            connections.forEach(connection -> connection.serialExecutor.rejectQueued());
        }
        boolean allClosed = await(this::closeAllAfterResponses, deadline);
        if (!allClosed) {
            connections.forEach(connection -> connection.close(CloseReason.SHUTDOWN));
            await(connections::isEmpty, System.nanoTime() + FINAL_WAIT.toNanos());
        }
        return allAnswered && allClosed;
    }

    private boolean isAllAnswered() {
        return connections.stream().allMatch(connection -> connection.pending() == 0);
    }

    private static void stopReading(NettyConnection connection) {
        ConnectionHandler handler = connection.channel.pipeline().get(ConnectionHandler.class);
        if (handler != null) {
            handler.stopReading();
        }
    }

    /**
     * Starts closing all open connections, including connections that have just opened. Each connection closes after
     * its pending responses have been sent. Returns whether all connections are closed.
     */
    private boolean closeAllAfterResponses() {
        connections.stream()
                .filter(NettyConnection::isOpen)
                .forEach(connection -> connection.closeAfterResponses(CloseReason.SHUTDOWN));
        return connections.isEmpty();
    }

    /**
     * Polls a condition until it is true, or until {@link System#nanoTime()} reaches the deadline. An interrupt does not
     * end the waiting. Returns the last result.
     */
    private static boolean await(BooleanSupplier condition, long deadline) {
        boolean interrupted = false;
        boolean met = condition.getAsBoolean();
        while (!met && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            interrupted |= Thread.interrupted();
            met = condition.getAsBoolean();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return met;
    }
}
