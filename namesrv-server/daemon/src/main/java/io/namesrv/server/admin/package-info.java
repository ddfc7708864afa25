/** The admin server: HTTP API, health checks, metrics endpoint and web console. */
@NullMarked
package io.namesrv.server.admin;

import org.jspecify.annotations.NullMarked;
