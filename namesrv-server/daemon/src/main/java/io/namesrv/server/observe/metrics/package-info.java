/** The Prometheus metrics of the server, its connections, requests and route tables. */
@NullMarked
package io.namesrv.server.observe.metrics;

import org.jspecify.annotations.NullMarked;
