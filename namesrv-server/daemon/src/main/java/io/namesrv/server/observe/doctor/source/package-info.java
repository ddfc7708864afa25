/** The input of the checks: the components of this server, its peers, and the outages of brokers. */
@NullMarked
package io.namesrv.server.observe.doctor.source;

import org.jspecify.annotations.NullMarked;
