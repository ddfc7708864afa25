/** Arguments that only the daemon passes to the route tables. Not part of the public API. */
@NullMarked
package io.namesrv.core.route.internal;

import org.jspecify.annotations.NullMarked;
