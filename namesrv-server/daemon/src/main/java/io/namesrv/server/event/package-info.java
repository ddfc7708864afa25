/**
 * The event log: records changes of brokers, routes and the server as events, keeps the latest events in memory and
 * writes all events to a file.
 */
@NullMarked
package io.namesrv.server.event;

import org.jspecify.annotations.NullMarked;
