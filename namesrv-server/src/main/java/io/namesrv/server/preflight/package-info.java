/** Finds what would prevent a start. Used by {@code check-config} and after a failed start. */
@NullMarked
package io.namesrv.server.preflight;

import org.jspecify.annotations.NullMarked;
