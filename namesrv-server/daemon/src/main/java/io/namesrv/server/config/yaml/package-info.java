/** Reads the YAML files of accounts, credentials and address views. Start at {@link YamlMap}. */
@NullMarked
package io.namesrv.server.config.yaml;

import org.jspecify.annotations.NullMarked;
