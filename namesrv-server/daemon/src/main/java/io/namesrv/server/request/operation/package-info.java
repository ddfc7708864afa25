/** Requests of operators: key/value configuration, settings, write permissions and topics. */
@NullMarked
package io.namesrv.server.request.operation;

import org.jspecify.annotations.NullMarked;
