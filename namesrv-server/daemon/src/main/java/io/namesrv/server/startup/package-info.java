/**
 * What the main class needs around the server: the command line, the checks of what would prevent a start, the messages
 * of a start, and the exit. An embedded server does not use this package.
 */
@NullMarked
package io.namesrv.server.startup;

import org.jspecify.annotations.NullMarked;
