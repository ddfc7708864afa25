package io.namesrv.remoting;

import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestHeader;

/** Decides which requests a peer may send. Every request passes both checks, even if its response is cached. */
public interface AccessControl {
    /**
     * Checks whether the peer may send this request at all, regardless of its credentials. Called on the I/O thread
     * before a request is queued, so that denied requests cost little.
     *
     * @throws RemotingCommandException if the request is denied
     */
    void checkAddress(Connection connection, RequestHeader request) throws RemotingCommandException;

    /**
     * Checks the credentials of a request right before it is processed. Must not block, because requests that may take
     * the fast path are checked on the I/O thread. Fast path requests have a short header and no body.
     *
     * @throws RemotingCommandException if the sender lacks the permission
     */
    void checkCredentials(Connection connection, RequestHeader request) throws RemotingCommandException;
}
