/**
 * Access control for port 9876 by address, request signature and client certificate. Start at {@link
 * io.namesrv.server.request.access.NamesrvAccessControl}. {@code docs/security.md} describes the configuration.
 */
@NullMarked
package io.namesrv.server.request.access;

import org.jspecify.annotations.NullMarked;
