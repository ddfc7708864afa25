/** The operating system process: PID file, signals, systemd, background jobs and build information. */
@NullMarked
package io.namesrv.server.process;

import org.jspecify.annotations.NullMarked;
