/** Snapshots of the route tables. The server loads the latest snapshot when it starts. */
@NullMarked
package io.namesrv.server.route.snapshot;

import org.jspecify.annotations.NullMarked;
