package io.namesrv.server.config.yaml;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** Reads the documents of a text. Rejects a map that merges itself, for which the library would loop forever. */
final class YamlComposer extends Composer {
    /** Thrown if {@code <<} refers to a map that encloses it. The message names the line of that map. */
    static final class RecursiveMergeException extends RuntimeException {
        RecursiveMergeException(MappingNode map) {
            super("line " + YamlMap.line(map) + ": invalid YAML (this map includes itself with <<)");
        }
    }

    YamlComposer(LoadSettings settings, String text) {
        super(settings, new ParserImpl(settings, new StreamReader(settings, text)));
    }

    @Override
    protected MappingNode asMappingNode(Node merged) {
        MappingNode map = super.asMappingNode(merged);
        // The merges of a map are resolved at its end, so only an enclosing map can still have one.
        if (map.hasMergeTag()) {
            throw new RecursiveMergeException(map);
        }
        return map;
    }
}
