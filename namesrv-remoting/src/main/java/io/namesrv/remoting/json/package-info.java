/**
 * A strict JSON reader with limits, for headers and bodies from the network.
 *
 * <p>Brokers write numeric keys without quotes. JSON libraries that accept these keys also accept comments, single
 * quotes, dates, NaN, type names and trailing text. This reader rejects all of these, because input is untrusted. To
 * write JSON, the name server uses fastjson2.
 */
@NullMarked
package io.namesrv.remoting.json;

import org.jspecify.annotations.NullMarked;
