package io.namesrv.server.config;

import io.namesrv.remoting.protocol.UntrustedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** A map in a YAML file that a user wrote. Errors name the line and the key. */
public final class YamlMap {
    /** Thrown for an invalid file. The message contains the line number, if it is known. */
    public static final class BadYamlException extends Exception {
        public BadYamlException(String message) {
            super(message);
        }
    }

    /** The YAML features that Apache's programs support, such as {@code ~} for null and {@code <<} for merging maps. */
    private static final LoadSettings SETTINGS =
            LoadSettings.builder().setSchema(new CoreSchema()).build();

    private static final Pattern INDENTATION_WITH_TAB = Pattern.compile(" *\t");

    private static final Pattern FULL_WIDTH_COLON_AFTER_KEY = Pattern.compile("(?:^|[{,])[\\s-]*+[\\w.:-]++\\s*+：");
    private static final Pattern CURLY_QUOTE = Pattern.compile("[“”‘’]");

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

    /** Parses a text that contains a map. Returns an empty map if the text is empty. */
    public static YamlMap parse(String text) throws BadYamlException {
        try {
            Optional<Node> root = new Compose(SETTINGS).composeString(text);
            if (root.isPresent() && root.get() instanceof ScalarNode) {
                rejectWrongPunctuation(text.lines().toList());
            }
            return root.isPresent() ? of(root.get()) : new YamlMap(1, Map.of(), Map.of());
        } catch (MarkedYamlEngineException e) {
            // Do not use the message: it quotes the file, which can contain secrets.
            int problemLine = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
            rejectWrongPunctuation(text.lines().limit(problemLine).toList());
            boolean hasTab = text.lines().skip(Math.max(0, problemLine - 1)).findFirst().stream()
                    .anyMatch(problem -> INDENTATION_WITH_TAB.matcher(problem).lookingAt());
            throw new BadYamlException("line " + problemLine + ": invalid YAML ("
                    + (hasTab
                            ? "tabs are not allowed at the start of a line: replace them by blanks"
                            : "a text with special characters needs quotes")
                    + ")");
        } catch (YamlEngineException ignored) {
            throw new BadYamlException("invalid YAML");
        } catch (StackOverflowError ignored) {
            // The parser is recursive and has no limit for the depth.
            throw new BadYamlException("invalid YAML (nested too deeply)");
        }
    }

    /**
     * Rejects the punctuation that input methods and word processors insert. YAML reads it as a part of a text, so the
     * parser fails in a later line or not at all. {@link #parse} calls this method only for an invalid file, because a
     * secret can contain any character.
     */
    public static void rejectWrongPunctuation(List<String> lines) throws BadYamlException {
        for (int i = 0; i < lines.size(); i++) {
            String content = lines.get(i).split("#", 2)[0];
            if (FULL_WIDTH_COLON_AFTER_KEY.matcher(content).find()) {
                throw new BadYamlException(
                        "line " + (i + 1) + ": full-width colon (expected: an ASCII colon and a blank)");
            }
            if (CURLY_QUOTE.matcher(content).find()) {
                throw new BadYamlException("line " + (i + 1) + ": curly quote (expected: straight ASCII quotes)");
            }
        }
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
            if (values.put(key.getValue(), entry.getValueNode()) != null) {
                throw new BadYamlException(
                        "line " + line(key) + ": " + UntrustedText.sanitizeForLog(key.getValue()) + ": duplicate key");
            }
            lines.put(key.getValue(), line(key));
        }
        return new YamlMap(line(node), values, lines);
    }

    private static int line(Node node) {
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
                String hint = SpellingSuggestion.among(new TreeSet<>(keys), key)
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
        if (text.isBlank()) {
            throw invalidValue(key, "missing");
        }
        return text;
    }

    /** Returns the value as a boolean, or false if it is missing. */
    public boolean isTrue(String key) throws BadYamlException {
        return switch (text(key).strip().toLowerCase(Locale.ROOT)) {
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
