package io.namesrv.remoting;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;

/** Processes the requests of one request code. Must be thread-safe. */
@FunctionalInterface
public interface RequestProcessor {
    /**
     * Processes one request.
     *
     * @return the response. The dispatcher sets the opaque, flag, serialize type and version of the response, and
     *     discards the response to a one-way request.
     * @throws RemotingCommandException to respond with an error code. Any other exception is logged and answered with
     *     code 1.
     */
    RemotingCommand process(Connection connection, RemotingCommand request) throws RemotingCommandException;
}
