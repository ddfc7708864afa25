/**
 * The route tables and the operations on them. The entry point is {@code RouteInfoManager}. Each broker has a {@code
 * Lease}, which explains why it is in the tables and for how long. docs/failures.md defines the terms.
 */
@NullMarked
package io.namesrv.core.route;

import org.jspecify.annotations.NullMarked;
