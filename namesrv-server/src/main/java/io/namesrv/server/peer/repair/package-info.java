/**
 * Loads missing data from the peers, and responds to their queries. {@code PeerRepair} decides when to load. {@code
 * BrokerLoader}, {@code KeyLoader} and {@code DrainLoader} decide what to copy. {@code PeerQuery} lists the queries,
 * and docs/failures.md defines the terms.
 */
@NullMarked
package io.namesrv.server.peer.repair;

import org.jspecify.annotations.NullMarked;
