/** The clocks and the small helpers that the other packages share. */
@NullMarked
package io.namesrv.core;

import org.jspecify.annotations.NullMarked;
