/**
 * The other name servers: their addresses, the connections to them, the regular poll of their brokers, and the list of
 * name servers that clients and brokers fetch over HTTP.
 */
@NullMarked
package io.namesrv.server.peer.directory;

import org.jspecify.annotations.NullMarked;
