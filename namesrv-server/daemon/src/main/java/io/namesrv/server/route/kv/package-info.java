/**
 * Persists the key/value settings in {@code kvConfig.json}, and records when each key was changed. {@code ChangeTime}
 * decides which of two changes is later.
 */
@NullMarked
package io.namesrv.server.route.kv;

import org.jspecify.annotations.NullMarked;
