package io.namesrv.server.client;

import java.time.Duration;
import java.util.Optional;

/**
 * The health and response time of a server, as seen by the client.
 *
 * @param server the address of the server as {@code host:port}, as passed to the client
 * @param healthy false after a failed request until the server responds again; otherwise true
 * @param answerTime the smoothed response time; empty if there was no measurement since the last failure
 */
public record ServerState(String server, boolean healthy, Optional<Duration> answerTime) {}
