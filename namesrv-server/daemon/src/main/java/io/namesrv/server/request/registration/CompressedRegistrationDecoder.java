package io.namesrv.server.request.registration;

import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.protocol.Utf8;
import io.namesrv.server.request.registration.RegistrationBodyParser.Body;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Decodes the compressed body of a registration. The body is a zlib stream with this content:
 *
 * <pre>
 * int32 n, n bytes        data version as JSON
 * int32 topics
 *   topics times:         int32 n, n bytes: name readQueues writeQueues perm filterType[ attributes]
 * int32 n, n bytes        filter servers as a JSON array
 * since release 5.0.0:
 * int32 mappings
 *   mappings times:       int32 n, n bytes: one mapping of a static topic as JSON
 * </pre>
 *
 * <p>The stream contains neither the system flags nor the order flags of topics. NameServer 4.9.7 rejects the whole
 * body if a topic does not have exactly five fields. This decoder skips a topic with fewer fields.
 */
public final class CompressedRegistrationDecoder {
    /** The version number of release 5.0.0, the first release that sends the mappings of static topics. */
    private static final int SINCE_MAPPINGS = 413;

    private static final int DATA_VERSION_MAX = 4 << 10;
    private static final int TOPIC_MAX = 64 << 10;
    private static final int FILTER_SERVERS_MAX = 1 << 20;
    private static final int MAPPING_MAX = 4 << 20;
    private static final int REQUIRED_FIELDS = 5;

    private final RegistrationBodyParser bodyParser;
    private final long maxInflatedBytes;

    /**
     * Creates the decoder.
     *
     * @param maxInflatedBytes the maximum size of an inflated body
     */
    public CompressedRegistrationDecoder(RegistrationBodyParser bodyParser, long maxInflatedBytes) {
        this.bodyParser = bodyParser;
        this.maxInflatedBytes = maxInflatedBytes;
    }

    /** Decodes a body. The sizes of the inflated body and of the decoded objects are added to the reservation. */
    Body decode(ByteBuffer body, int callerVersion, GlobalInboundQuota.DecodeReservation reservation) {
        try (BoundedInflater input = new BoundedInflater(body, maxInflatedBytes, reservation)) {
            DataVersion version = bodyParser.parseDataVersion(readBlock(input, DATA_VERSION_MAX, "data version"));
            int topics = readCount(input, "topics");
            // The count can be wrong, and a compressed topic needs at least one byte.
            TopicTableBuilder table = bodyParser.newTableBuilder(reservation, Math.min(topics, body.limit()));
            table.dataVersion(version);
            TopicTemplateCache templates = new TopicTemplateCache();
            for (int i = 0; i < topics; i++) {
                readTopic(input, table, templates);
            }
            List<String> filterServers =
                    bodyParser.parseFilterServers(readBlock(input, FILTER_SERVERS_MAX, "filter servers"));
            if (callerVersion >= SINCE_MAPPINGS) {
                for (int remaining = readCount(input, "mappings"); remaining > 0; remaining--) {
                    table.add(
                            bodyParser.parseMapping(readBlock(input, MAPPING_MAX, "mapping"), table::countMappedQueue));
                }
            }
            input.transferTo(OutputStream.nullOutputStream()); // verifies the checksum at the end of the stream
            return new Body(table.build(), new FilterServers(true, filterServers));
        } catch (IOException e) {
            throw new JsonFormatException(
                    "the compressed body is " + (e instanceof EOFException ? "truncated" : "corrupt"));
        }
    }

    private void readTopic(BoundedInflater input, TopicTableBuilder table, TopicTemplateCache templates)
            throws IOException {
        int length = readCount(input, "topic");
        if (length > TOPIC_MAX) {
            for (int remaining = length; remaining > 0; remaining -= TOPIC_MAX) {
                input.next(Math.min(remaining, TOPIC_MAX));
            }
            table.skip();
            return;
        }
        int start = input.next(length);
        byte[] text = input.buffer();
        if (templates.readLine(text, start, start + length, table)) {
            return;
        }
        Optional<TopicConfig> topic = parseTopic(utf8(text, start, length));
        if (topic.isPresent()) {
            templates.rememberLine(text, start, start + length, topic.get());
            table.add(topic.get());
        } else {
            table.skip();
        }
    }

    /** Returns an empty result if a field is missing or not a number. */
    private Optional<TopicConfig> parseTopic(String text) {
        int[] starts = new int[REQUIRED_FIELDS];
        for (int field = 1; field < REQUIRED_FIELDS; field++) {
            starts[field] = text.indexOf(' ', starts[field - 1]) + 1;
            if (starts[field] == 0) {
                return Optional.empty();
            }
        }
        try {
            return Optional.of(new TopicConfig(
                    text.substring(0, starts[1] - 1),
                    Integer.parseInt(text, starts[1], starts[2] - 1, 10),
                    Integer.parseInt(text, starts[2], starts[3] - 1, 10),
                    Integer.parseInt(text, starts[3], starts[4] - 1, 10),
                    0,
                    parseAttributes(text, text.indexOf(' ', starts[4]) + 1)));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Returns the attributes that begin at {@code start}, which is 0 if there are none. */
    private TopicAttributes parseAttributes(String topic, int start) {
        return start == 0 || topic.startsWith("{}", start)
                ? TopicAttributes.NONE
                : bodyParser.parseAttributes(topic.substring(start));
    }

    /** Reads a block that is preceded by its length. */
    private static byte[] readBlock(BoundedInflater input, int maxLength, String description) throws IOException {
        int length = readCount(input, description);
        if (length > maxLength) {
            throw new JsonFormatException("the " + description + " has more than " + maxLength + " bytes");
        }
        int start = input.next(length);
        return Arrays.copyOfRange(input.buffer(), start, start + length);
    }

    private static int readCount(BoundedInflater input, String description) throws IOException {
        int count = input.nextInt();
        if (count < 0) {
            throw new JsonFormatException("the number of " + description + " is negative");
        }
        return count;
    }

    private static String utf8(byte[] text, int start, int length) {
        try {
            return Utf8.decode(text, start, length);
        } catch (CharacterCodingException e) {
            throw new JsonFormatException("a topic is not UTF-8");
        }
    }
}
