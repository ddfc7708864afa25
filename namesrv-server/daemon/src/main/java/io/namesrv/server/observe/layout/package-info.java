/** Describes which brokers have which topics, and calculates what clients lose if brokers stop. Does no I/O. */
@NullMarked
package io.namesrv.server.observe.layout;

import org.jspecify.annotations.NullMarked;
