/** The list of name servers that clients and brokers fetch over HTTP. */
@NullMarked
package io.namesrv.server.cluster.discovery;

import org.jspecify.annotations.NullMarked;
