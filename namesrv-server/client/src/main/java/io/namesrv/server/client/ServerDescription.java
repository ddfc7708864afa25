package io.namesrv.server.client;

import java.util.Optional;
import java.util.Set;

/**
 * What a server reports about itself.
 *
 * @param id a random text that identifies the running server on all its addresses and ports; empty if it has none
 * @param namespaces the namespaces of its key/value settings
 */
public record ServerDescription(Optional<String> id, Set<String> namespaces) {}
