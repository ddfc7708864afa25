/** Status of the server: phase, readiness, health checks, request counts, throughput and latency. */
@NullMarked
package io.namesrv.server.observe.status;

import org.jspecify.annotations.NullMarked;
