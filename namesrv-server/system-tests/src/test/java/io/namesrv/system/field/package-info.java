/** Long scenarios with real brokers and clients, messages and failures. */
@NullMarked
package io.namesrv.system.field;

import org.jspecify.annotations.NullMarked;
