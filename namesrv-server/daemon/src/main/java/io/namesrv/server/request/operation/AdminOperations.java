package io.namesrv.server.request.operation;

import io.namesrv.core.data.ConnectionId;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs the operator requests that do not arrive on the RocketMQ port, for example requests to the HTTP API. These
 * requests have the same effects, log lines and events as the equivalent requests on the RocketMQ port.
 */
public final class AdminOperations {

    private interface Request {
        CompletionStage<RemotingCommand> execute() throws RemotingCommandException;
    }

    private final WritePermProcessor writePerm;
    private final NamesrvConfigProcessor configProcessor;
    private final RejectedChangeAuditor auditor;
    private final PauseGuard pauseGuard;

    public AdminOperations(
            WritePermProcessor writePerm,
            NamesrvConfigProcessor configProcessor,
            RejectedChangeAuditor auditor,
            PauseGuard pauseGuard) {
        this.writePerm = writePerm;
        this.configProcessor = configProcessor;
        this.auditor = auditor;
        this.pauseGuard = pauseGuard;
    }

    private CompletionStage<RemotingCommand> execute(String description, String peer, Request request) {
        CompletionStage<RemotingCommand> response;
        try {
            pauseGuard.check();
            response = request.execute();
        } catch (RemotingCommandException e) {
            response = CompletableFuture.completedFuture(RemotingCommand.error(e.code(), e.remark()));
        } catch (RejectedChangeException e) {
            response = CompletableFuture.failedFuture(e);
        }
        return auditor.audited(response, () -> description, () -> peer);
    }

    /**
     * Removes the write permission of a broker, as request 205 does. The response field {@code wipeTopicCount} contains
     * the number of affected topics.
     */
    public CompletionStage<RemotingCommand> wipeWritePerm(String brokerName, String peer) {
        return execute("wipe broker=" + brokerName, peer, () -> writePerm.wipe(brokerName, ConnectionId.NONE, peer));
    }

    /**
     * Restores the permissions that a broker declared, and can be repeated. The response field {@code addTopicCount}
     * contains the number of topics of the broker.
     */
    public CompletionStage<RemotingCommand> addWritePerm(String brokerName, String peer) {
        return execute("add broker=" + brokerName, peer, () -> writePerm.restore(brokerName, ConnectionId.NONE, peer));
    }

    /** Changes one setting, as request 318 does. */
    public CompletionStage<RemotingCommand> changeSetting(String key, String value, String peer) {
        return execute(
                "set " + key,
                peer,
                () -> configProcessor.update(config -> config.update(new TreeMap<>(Map.of(key, value))), peer));
    }
}
