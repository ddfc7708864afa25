/** Records which clients query which topics, including topics that do not exist. */
@NullMarked
package io.namesrv.server.request.usage;

import org.jspecify.annotations.NullMarked;
