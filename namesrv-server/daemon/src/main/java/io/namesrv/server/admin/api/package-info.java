/** The endpoints of the HTTP API, and the files of the web console. */
@NullMarked
package io.namesrv.server.admin.api;

import org.jspecify.annotations.NullMarked;
