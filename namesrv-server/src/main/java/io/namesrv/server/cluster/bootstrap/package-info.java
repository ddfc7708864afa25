/**
 * Loads routes and key/value settings from another name server at the start, provides this server's tables to starting
 * peers, and detects that only the peers have brokers.
 */
@NullMarked
package io.namesrv.server.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
