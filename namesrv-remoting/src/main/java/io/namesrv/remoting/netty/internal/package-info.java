/** Types that the transport shares with the daemon. They are not part of the public API. */
@NullMarked
package io.namesrv.remoting.netty.internal;

import org.jspecify.annotations.NullMarked;
