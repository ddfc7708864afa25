/**
 * A cluster of name servers and brokers in one process, with a clock that only the test advances. Each server has a
 * model of Apache NameServer beside it that receives the same requests, and must never be worse than this model.
 *
 * <p>{@link io.namesrv.server.simulation.ServerCheck} states the rules, and {@link
 * io.namesrv.server.simulation.Grace} lists their exceptions. Only {@link io.namesrv.server.simulation.Daemon} uses
 * more of a server than its port.
 */
package io.namesrv.server.simulation;
