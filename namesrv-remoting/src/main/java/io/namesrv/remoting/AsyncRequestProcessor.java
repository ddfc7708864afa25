package io.namesrv.remoting;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import java.util.concurrent.CompletionStage;

/** Processes the requests of one request code asynchronously. No thread is blocked while a response is pending. */
@FunctionalInterface
public interface AsyncRequestProcessor {
    /**
     * Starts to process one request.
     *
     * @return a future for the response. Any thread may complete the future. Complete it exceptionally with a {@link
     *     RemotingCommandException} to respond with an error code. If the future never completes, the caller gets no
     *     response.
     * @throws RemotingCommandException to reject the request immediately
     */
    CompletionStage<RemotingCommand> process(Connection connection, RemotingCommand request)
            throws RemotingCommandException;
}
