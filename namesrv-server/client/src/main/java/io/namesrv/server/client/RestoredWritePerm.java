package io.namesrv.server.client;

/**
 * The response of a server that has restored the permissions that a broker declared.
 *
 * @param topics the number of topics of the broker
 * @param masterConfirmed whether the master has registered at this server. If not, the routes can show other
 *     permissions than the broker declares, for example because they were loaded from a peer during a drain
 * @param changed whether the broker was drained at this server
 */
public record RestoredWritePerm(long topics, boolean masterConfirmed, boolean changed) {}
