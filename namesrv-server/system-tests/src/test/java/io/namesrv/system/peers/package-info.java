/**
 * Tests with real brokers, clients and {@code mqadmin} of three releases of Apache RocketMQ. These programs and our
 * daemon run as separate processes. Apache's classes are never on the class path of this JVM. The clients that are
 * compiled against them, and the POMs that download them, are in {@code src/test/peers}.
 */
@NullMarked
package io.namesrv.system.peers;

import org.jspecify.annotations.NullMarked;
