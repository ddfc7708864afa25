/** The JSON form of records and of truncated lists, as the HTTP API, the event file and the commands use it. */
@NullMarked
package io.namesrv.server.json;

import org.jspecify.annotations.NullMarked;
