/**
 * The main class of Apache's NameServer. It belongs to this module because applications do not depend on the tools. In
 * their class path, it could hide Apache's own class.
 */
@NullMarked
package org.apache.rocketmq.namesrv;

import org.jspecify.annotations.NullMarked;
