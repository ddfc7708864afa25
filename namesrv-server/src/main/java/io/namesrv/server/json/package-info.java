/** The JSON form of records, as the HTTP API, the event file and the command line use it. */
@NullMarked
package io.namesrv.server.json;

import org.jspecify.annotations.NullMarked;
