/**
 * Reactions to changes of the route tables: log lines, events and notifications. The classes are called after the route
 * lock is released.
 */
@NullMarked
package io.namesrv.server.route.change;

import org.jspecify.annotations.NullMarked;
