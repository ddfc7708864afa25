/** TLS types that the modules of this project share. Not part of the public API. */
@NullMarked
package io.namesrv.remoting.tls.internal;

import org.jspecify.annotations.NullMarked;
