/** Background jobs that evict expired brokers, detect pauses of this server, and detect silent brokers. */
@NullMarked
package io.namesrv.server.route.liveness;

import org.jspecify.annotations.NullMarked;
