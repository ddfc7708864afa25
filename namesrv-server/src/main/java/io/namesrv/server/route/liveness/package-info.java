/** Background jobs: the scanner for expired brokers, and the monitors of memory and process pauses. */
@NullMarked
package io.namesrv.server.route.liveness;

import org.jspecify.annotations.NullMarked;
