package io.namesrv.server.client;

import java.time.Duration;

/**
 * The response of one name server.
 *
 * @param server the address of the server as {@code host:port}, as passed to the client
 * @param value the content of the response
 * @param took the time from sending the request to receiving the response; the time to open the connection is not
 *     included
 */
public record Answer<T>(String server, T value, Duration took) {}
