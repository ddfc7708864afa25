/** Creates and connects the components of the server. {@code NamesrvController} starts and stops them. */
@NullMarked
package io.namesrv.server.wiring;

import org.jspecify.annotations.NullMarked;
