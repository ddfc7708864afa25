package io.namesrv.remoting.netty;

import io.namesrv.remoting.protocol.RemotingCommand;
import java.time.Duration;

/**
 * The response of a server and its round-trip time. The response code may indicate an error.
 *
 * @param roundTripTime time from sending the request until the response arrived, without the time to connect
 */
public record TimedResponse(RemotingCommand command, Duration roundTripTime) {}
