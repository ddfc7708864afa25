/** Types with which the server adapts the client. They are not part of the public API. */
@NullMarked
package io.namesrv.server.client.internal;

import org.jspecify.annotations.NullMarked;
