/** The HTTP server: connections, limits, authorization and routing. Knows no endpoint. */
@NullMarked
package io.namesrv.server.admin.http;

import org.jspecify.annotations.NullMarked;
