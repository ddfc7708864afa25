/**
 * Loads missing data from the peers, and responds to their queries. {@code PeerRepair} decides when to load.
 * {@code PeerReports}, {@code KeyMerge} and {@code DrainReports} decide without I/O which broker, key or drain wins.
 * {@code BrokerLoader}, {@code KeyLoader} and {@code DrainLoader} copy it. docs/failures.md defines the terms.
 *
 * <p>{@link io.namesrv.core.data.Lease} explains what adds, keeps and removes a borrowed broker.
 * {@link io.namesrv.server.protocol.PeerQuery} lists the queries between name servers.
 */
@NullMarked
package io.namesrv.server.peer.repair;

import org.jspecify.annotations.NullMarked;
