/** Short tests with real brokers, clients and {@code mqadmin}. */
@NullMarked
package io.namesrv.system.interop;

import org.jspecify.annotations.NullMarked;
