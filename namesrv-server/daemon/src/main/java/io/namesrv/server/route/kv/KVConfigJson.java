package io.namesrv.server.route.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONFactory;
import com.alibaba.fastjson2.JSONReader;
import com.alibaba.fastjson2.JSONWriter;
import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.file.TextFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes the JSON of {@code kvConfig.json}. The JSON is read token by token, because fastjson2 gives some
 * keys, such as {@code $ref} and {@code @type}, a special meaning when it parses whole objects.
 */
final class KVConfigJson {
    private static final String CONFIG_TABLE = "configTable";
    /** Accepts unquoted field names, as the JSON parsers of Apache's NameServer do. */
    private static final JSONReader.Feature[] LENIENT = {JSONReader.Feature.AllowUnQuotedFieldNames};

    private KVConfigJson() {}

    /**
     * Encodes the key/value settings as one line without a line end. Non-ASCII characters are escaped, because
     * NameServer 4.9 reads the file in the default character set of its machine.
     */
    static byte[] encode(Map<String, Map<String, String>> configTable) {
        return JSON.toJSONString(Map.of(CONFIG_TABLE, configTable), JSONWriter.Feature.EscapeNoneAscii)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Parses the key/value settings of all namespaces, sorted by namespace and key. Numbers and booleans are converted
     * to text. Null values, which Apache's NameServer writes after a put without a value, are omitted.
     *
     * @param platformCharset the default character set of the operating system, which NameServer 4.9 uses to write the
     *     file; tried if the file is not valid UTF-8
     */
    static Map<String, Map<String, String>> parse(byte[] content, Charset platformCharset) throws BadContentException {
        try (JSONReader reader = JSONReader.of(
                TextFile.decode(content, platformCharset).text(), JSONFactory.createReadContext(LENIENT))) {
            Map<String, Map<String, String>> table = readDocument(reader);
            if (!reader.isEnd()) {
                throw new BadContentException("unexpected text after the JSON");
            }
            return table;
        } catch (RuntimeException | StackOverflowError e) {
            // fastjson2 throws exceptions of many types for invalid text. Very deeply nested text overflows the stack.
            throw new BadContentException("invalid JSON: " + e.getMessage());
        }
    }

    private static Map<String, Map<String, String>> readDocument(JSONReader reader) throws BadContentException {
        Optional<Map<String, Map<String, String>>> table = Optional.empty();
        expectObject(reader);
        while (!reader.nextIfObjectEnd()) {
            if (readName(reader).equals(CONFIG_TABLE)) {
                table = Optional.of(readTable(reader));
            } else {
                skipValue(reader);
            }
        }
        return table.orElseThrow(() -> new BadContentException(CONFIG_TABLE + " is missing"));
    }

    private static Map<String, Map<String, String>> readTable(JSONReader reader) throws BadContentException {
        SortedMap<String, Map<String, String>> table = new TreeMap<>();
        expectObject(reader);
        while (!reader.nextIfObjectEnd()) {
            String namespace = readName(reader);
            if (!reader.nextIfNull()) {
                table.put(namespace, readValues(reader));
            }
        }
        return table;
    }

    private static Map<String, String> readValues(JSONReader reader) throws BadContentException {
        SortedMap<String, String> values = new TreeMap<>();
        expectObject(reader);
        while (!reader.nextIfObjectEnd()) {
            String key = readName(reader);
            if (!reader.nextIfNull()) {
                values.put(key, readText(reader));
            }
        }
        return values;
    }

    /** Replaces {@link JSONReader#skipValue}, which loops forever on some objects with unquoted names. */
    private static void skipValue(JSONReader reader) throws BadContentException {
        if (reader.nextIfObjectStart()) {
            while (!reader.nextIfObjectEnd()) {
                readName(reader);
                skipValue(reader);
            }
        } else if (reader.nextIfArrayStart()) {
            while (!reader.nextIfArrayEnd()) {
                skipValue(reader);
            }
        } else if (!reader.nextIfNull()) {
            readText(reader);
        }
    }

    private static void expectObject(JSONReader reader) throws BadContentException {
        if (!reader.nextIfObjectStart()) {
            throw new BadContentException("expected an object at character " + reader.getOffset());
        }
    }

    private static String readName(JSONReader reader) throws BadContentException {
        String name = reader.readFieldName();
        if (name == null) {
            throw new BadContentException("expected a name at character " + reader.getOffset());
        }
        return name;
    }

    private static String readText(JSONReader reader) throws BadContentException {
        String text = reader.isObject() || reader.isArray() ? null : reader.readString();
        if (text == null) {
            throw new BadContentException("expected a text at character " + reader.getOffset());
        }
        return text;
    }
}
