/** The main class of the name server, and the controller that starts and stops its components. */
@NullMarked
package io.namesrv.server;

import org.jspecify.annotations.NullMarked;
