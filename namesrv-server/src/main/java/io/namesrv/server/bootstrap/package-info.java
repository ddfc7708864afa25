/** Loads routes and key/value settings from another name server when this server starts without a snapshot. */
@NullMarked
package io.namesrv.server.bootstrap;

import org.jspecify.annotations.NullMarked;
