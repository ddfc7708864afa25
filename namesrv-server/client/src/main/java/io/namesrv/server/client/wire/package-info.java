/** The parts of the protocol that the client and the server share. Not part of the API of the client. */
@NullMarked
package io.namesrv.server.client.wire;

import org.jspecify.annotations.NullMarked;
