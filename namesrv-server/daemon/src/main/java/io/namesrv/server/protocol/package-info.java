/** Header fields, response bodies and validation rules that several request processors share. */
@NullMarked
package io.namesrv.server.protocol;

import org.jspecify.annotations.NullMarked;
