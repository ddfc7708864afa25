/** Combines the recorded queries of this server with those of its peers. */
@NullMarked
package io.namesrv.server.observe.usage;

import org.jspecify.annotations.NullMarked;
