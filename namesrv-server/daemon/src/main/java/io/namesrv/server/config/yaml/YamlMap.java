package io.namesrv.server.config.yaml;

import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.SpellingSuggestion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** A map in a YAML file that a user wrote. Errors name the line and the key. */
public final class YamlMap {
    /** Thrown for an invalid file. The message contains the line number, if it is known. */
    public static final class BadYamlException extends Exception {
        public BadYamlException(String message) {
            super(message);
        }
    }

    /** Converts a map to what the file describes. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(YamlMap map) throws BadYamlException;
    }

    /** A text in a list, with its line number. */
    public record Item(String text, int line) {}

    private final int line;
    private final Map<String, Node> values;
    private final Map<String, Integer> lines;

    private YamlMap(int line, Map<String, Node> values, Map<String, Integer> lines) {
        this.line = line;
        this.values = values;
        this.lines = lines;
    }

    /**
     * Reads a text that contains a map or nothing. Text that was copied from a web page has unusual blanks, which YAML
     * does not accept as indentation. They are replaced only if the text is invalid, because a secret can contain them.
     */
    public static <T> T read(String text, Reader<T> reader) throws BadYamlException {
        String visible = text.replaceAll("[\\p{Cf}\\x1A]", "").replaceAll("[\\x85\\u2028\\u2029]", "\n");
        String asBlanks = visible.replace("\u3000", "  ").replaceAll("\\p{Zs}", " ");
        String withoutExtraBlanks =
                visible.replaceAll("(?<= )[\\p{Zs}&&[^ ]]++", "").replaceAll("\\p{Zs}", " ");
        Map<String, BadYamlException> errors = new HashMap<>();
        for (String variant : new LinkedHashSet<>(List.of(text, asBlanks, withoutExtraBlanks))) {
            try {
                return reader.read(parse(variant));
            } catch (BadYamlException e) {
                errors.put(variant, e);
            }
        }
        // The author sees the text with ordinary blanks.
        throw Objects.requireNonNull(errors.get(asBlanks));
    }

    private static YamlMap parse(String text) throws BadYamlException {
        Optional<Node> root = new YamlSyntax(text).parse();
        return root.isPresent() ? of(root.get()) : new YamlMap(1, Map.of(), Map.of());
    }

    /** Rejects curly quotes, and full-width colons after keys. Only for files without secrets. */
    public static void rejectWrongPunctuation(String text) throws BadYamlException {
        new YamlSyntax(text).rejectWrongPunctuation(Integer.MAX_VALUE);
    }

    private static YamlMap of(Node node) throws BadYamlException {
        if (!(node instanceof MappingNode map)) {
            throw new BadYamlException(
                    "line " + line(node) + ": not a map (expected: KEY: VALUE, with a blank after the colon)");
        }
        Map<String, Node> values = new LinkedHashMap<>();
        Map<String, Integer> lines = new HashMap<>();
        for (NodeTuple entry : map.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw new BadYamlException("line " + line(entry.getKeyNode()) + ": invalid key");
            }
            String name = UserText.strip(key.getValue());
            if (values.put(name, entry.getValueNode()) != null) {
                throw new BadYamlException(
                        "line " + line(key) + ": " + UntrustedText.sanitizeForLog(name) + ": duplicate key");
            }
            lines.put(name, line(key));
        }
        return new YamlMap(line(node), values, lines);
    }

    static int line(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
    }

    /** Returns the line number of a key, or of this map if the key is missing. */
    public int line(String key) {
        return lines.getOrDefault(key, line);
    }

    /** Returns the keys in the order of the file. */
    public Set<String> keys() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /** Returns whether the value is a list. */
    public boolean isList(String key) {
        return values.get(key) instanceof SequenceNode;
    }

    /** Returns whether the key is present, even without a value. */
    public boolean contains(String key) {
        return values.containsKey(key);
    }

    /** Returns whether the value is a map. */
    public boolean isMap(String key) {
        return values.get(key) instanceof MappingNode;
    }

    /** Returns the map with this key, or an empty map if the value is missing. */
    public YamlMap map(String key) throws BadYamlException {
        Node value = values.get(key);
        return value == null || (value instanceof ScalarNode && text(key).isBlank())
                ? new YamlMap(line(key), Map.of(), Map.of())
                : of(value);
    }

    /** Creates the exception for an invalid value. */
    public BadYamlException invalidValue(String key, String reason) {
        return new BadYamlException("line " + line(key) + ": " + UntrustedText.sanitizeForLog(key) + ": " + reason);
    }

    /**
     * Rejects unknown keys, because an unknown key may be a misspelt restriction.
     *
     * @throws BadYamlException if the map contains any other key
     */
    public void rejectUnknownKeys(Set<String> keys) throws BadYamlException {
        for (String key : values.keySet()) {
            if (!keys.contains(key)) {
                String start = key.split("[:=：\\s]", 2)[0];
                if (keys.contains(start)) {
                    // The rest is the value, which can be a secret.
                    throw new BadYamlException(
                            "line " + line(key) + ": " + start + ": expected a colon and a blank after the key");
                }
                String hint = SpellingSuggestion.among(new TreeSet<>(keys), key)
                        .or(() -> keys.stream()
                                .filter(known -> key.length() >= 4 && known.startsWith(key))
                                .sorted()
                                .findFirst())
                        .map(known -> "did you mean " + known + "?")
                        .orElse("expected: " + String.join(", ", new TreeSet<>(keys)));
                throw invalidValue(key, "unknown (" + hint + ")");
            }
        }
    }

    /**
     * Returns the text of a value as it is written, or an empty string if it is missing. For example, {@code 0123} does
     * not become a number.
     */
    public String text(String key) throws BadYamlException {
        Node value = values.get(key);
        if (value == null || value.getTag().equals(Tag.NULL)) {
            return "";
        }
        if (!(value instanceof ScalarNode scalar)) {
            throw invalidValue(key, "not a text");
        }
        return scalar.getValue();
    }

    /** Like {@link #text}, but returns an unquoted number as brokers and {@code mqadmin} read it. */
    public String normalizedText(String key) throws BadYamlException {
        String text = text(key);
        return values.get(key) instanceof ScalarNode scalar && scalar.getScalarStyle() == ScalarStyle.PLAIN
                ? Yaml11Number.normalize(text)
                : text;
    }

    /** Returns the text of a value. Fails if the value is missing or blank. */
    public String required(String key) throws BadYamlException {
        String text = text(key);
        if (UserText.strip(text).isEmpty()) {
            Node value = values.get(key);
            boolean isMarker = value != null
                    && (value.getAnchor().isPresent()
                            || value.getTag().getValue().startsWith("!"));
            throw invalidValue(key, isMarker ? "a text that starts with ! or & needs quotes" : "missing");
        }
        return text;
    }

    /** Returns the value as a boolean, or false if it is missing. */
    public boolean isTrue(String key) throws BadYamlException {
        return switch (UserText.ascii(text(key)).toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off", "" -> false;
            default -> throw invalidValue(key, "expected true or false");
        };
    }

    /**
     * Converts the text of a value with the given parser. The parser must throw an {@link IllegalArgumentException} if
     * the text is invalid.
     */
    public <T> T parsed(String key, String text, Function<String, T> parser) throws BadYamlException {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw invalidValue(key, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the list of texts with this key, or an empty list if the key is missing. */
    public List<String> stringList(String key) throws BadYamlException {
        return listItems(key).stream().map(Item::text).toList();
    }

    /** Like {@link #stringList}, but with line numbers. A single text counts as a list with one item. */
    public List<Item> items(String key) throws BadYamlException {
        return values.get(key) instanceof ScalarNode && !text(key).isBlank()
                ? List.of(new Item(text(key), line(key)))
                : listItems(key);
    }

    private List<Item> listItems(String key) throws BadYamlException {
        List<Item> items = new ArrayList<>();
        for (Node element : list(key)) {
            if (!(element instanceof ScalarNode scalar)) {
                throw new BadYamlException("line " + line(element) + ": " + key + ": not a text");
            }
            items.add(new Item(scalar.getValue(), line(element)));
        }
        return items;
    }

    /** Returns the list of maps with this key, or an empty list if the key is missing. */
    public List<YamlMap> mapList(String key) throws BadYamlException {
        List<YamlMap> maps = new ArrayList<>();
        for (Node element : list(key)) {
            maps.add(of(element));
        }
        return maps;
    }

    private List<Node> list(String key) throws BadYamlException {
        Node value = values.get(key);
        if (value instanceof SequenceNode list) {
            return list.getValue();
        }
        if (value == null || (value instanceof ScalarNode && text(key).isBlank())) {
            return List.of();
        }
        throw invalidValue(key, "not a list (expected: - before each entry)");
    }
}
