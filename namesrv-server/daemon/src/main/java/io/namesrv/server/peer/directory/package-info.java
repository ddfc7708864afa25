/**
 * Finds the other name servers, connects to them, and polls their lists of brokers. Also provides the list of name
 * servers that clients and brokers fetch over HTTP.
 *
 * <p>{@link io.namesrv.server.protocol.PeerQuery} lists the queries between name servers.
 * {@link io.namesrv.core.data.Lease} explains how the polls keep a borrowed broker in the routes.
 */
@NullMarked
package io.namesrv.server.peer.directory;

import org.jspecify.annotations.NullMarked;
