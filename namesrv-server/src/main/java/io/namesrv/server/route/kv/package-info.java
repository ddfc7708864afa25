/** The file of the key/value settings, {@code kvConfig.json}. */
@NullMarked
package io.namesrv.server.route.kv;

import org.jspecify.annotations.NullMarked;
