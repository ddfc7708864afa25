/**
 * Requests of brokers: registration, heartbeat and removal. The classes decode and validate these requests, and apply
 * them to the route tables.
 */
@NullMarked
package io.namesrv.server.request.registration;

import org.jspecify.annotations.NullMarked;
