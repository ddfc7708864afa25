/** Prometheus metrics: counters, histograms and their text format. */
@NullMarked
package io.namesrv.server.observe.metrics;

import org.jspecify.annotations.NullMarked;
