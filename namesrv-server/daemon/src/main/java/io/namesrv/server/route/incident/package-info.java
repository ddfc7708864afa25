/** The memory of incidents. */
@NullMarked
package io.namesrv.server.route.incident;

import org.jspecify.annotations.NullMarked;
