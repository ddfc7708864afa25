/**
 * Compares the clusters, brokers, topics, routes and key/value settings of name servers over the network. The servers
 * can be name servers of this project and of Apache RocketMQ. All effects of one cause are reported as one {@code
 * Difference}. For example, a broker that is missing at one server is reported once, not once per topic.
 *
 * <p>{@link io.namesrv.server.peer.compare.ServerComparator} runs a comparison, and queries each server through a
 * {@code ServerProbe}. The other comparators each compare one kind of data.
 * {@link io.namesrv.server.protocol.PeerQuery} lists the queries between name servers.
 *
 * <p>A comparison only reports differences. The package {@code peer.repair} copies missing data from peers, and
 * {@link io.namesrv.core.data.Lease} explains how a server borrows a missing broker.
 */
@NullMarked
package io.namesrv.server.peer.compare;

import org.jspecify.annotations.NullMarked;
