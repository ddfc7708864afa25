/**
 * Forwards the log of the embedded server to the application's SLF4J, if the application has one. Not part of the API.
 *
 * <p>The jar contains a relocated SLF4J. With a dependency on SLF4J, Maven could replace the version that the
 * application uses, and the application's logging backend would stop working.
 */
@NullMarked
package io.namesrv.embedded.logging;

import org.jspecify.annotations.NullMarked;
