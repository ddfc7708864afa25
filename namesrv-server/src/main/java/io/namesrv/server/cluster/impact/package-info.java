/** Describes which brokers have which topics, and calculates what clients lose if brokers stop. Does no I/O. */
@NullMarked
package io.namesrv.server.cluster.impact;

import org.jspecify.annotations.NullMarked;
