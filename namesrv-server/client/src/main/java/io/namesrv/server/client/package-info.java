/**
 * A client for the name servers of this project and of Apache RocketMQ. {@link io.namesrv.server.client.NamesrvClient}
 * queries routes, clusters, topics and key/value settings. The client sends a query to the fastest server of a list, or
 * to all servers in parallel.
 */
@NullMarked
package io.namesrv.server.client;

import org.jspecify.annotations.NullMarked;
