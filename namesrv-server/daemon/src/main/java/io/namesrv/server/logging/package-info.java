/** Logging: the appenders of {@code conf/logback.xml}, and the backend, level and directory of the log. */
@NullMarked
package io.namesrv.server.logging;

import org.jspecify.annotations.NullMarked;
