package io.namesrv.server.snapshot;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.core.data.RouteSnapshot.Topic;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.file.FileOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Reads and writes full snapshots. The first line is a JSON header with the format, length and checksum of the payload,
 * padded with blanks to a fixed length. The payload is a JSON object with {@code groups}, {@code topics} and
 * {@code mappings}.
 */
final class SnapshotFile {
    /** The format that this version reads and writes. */
    static final int FORMAT = 1;

    private static final int HEADER_LENGTH = 256;
    private static final int CHUNK = 64 << 10;

    /** The content of the first line. Files of older server versions do not contain the number of topics. */
    record Header(
            long format,
            String version,
            long seq,
            long savedAt,
            OptionalLong topics,
            long length,
            String checksum,
            int end) {}

    /** Called at intervals while a file is being written. */
    @FunctionalInterface
    interface ChunkListener {
        void onChunkWritten() throws IOException;
    }

    private final FileChannel channel;
    private final ChunkListener listener;
    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer buffer = ByteBuffer.allocate(2 * CHUNK);
    private long length;

    private SnapshotFile(FileChannel channel, ChunkListener listener) {
        this.channel = channel;
        this.listener = listener;
    }

    // ---- writing

    /**
     * Writes a snapshot to an empty file.
     *
     * @param listener called after about every 64 KiB
     */
    static void write(
            FileChannel channel, RouteSnapshot snapshot, long seq, String version, long savedAt, ChunkListener listener)
            throws IOException {
        SnapshotFile file = new SnapshotFile(channel, listener);
        channel.position(HEADER_LENGTH);
        file.payload(snapshot);
        channel.position(0);
        file.write(file.header(seq, version, savedAt, snapshot.topics().size()));
        file.flush();
    }

    private byte[] header(long seq, String version, long savedAt, int topics) {
        String json = new String(
                SnapshotJson.object(writer -> {
                    SnapshotJson.number(writer, "format", FORMAT);
                    SnapshotJson.text(writer, "version", version);
                    SnapshotJson.number(writer, "seq", seq);
                    SnapshotJson.number(writer, "savedAt", savedAt);
                    SnapshotJson.number(writer, "topics", topics);
                    SnapshotJson.number(writer, "length", length);
                    SnapshotJson.text(writer, "crc32c", HexFormat.of().toHexDigits((int) checksum.getValue()));
                }),
                StandardCharsets.UTF_8);
        byte[] line = (json + " ".repeat(Math.max(0, HEADER_LENGTH - 1 - json.length())) + "\n")
                .getBytes(StandardCharsets.UTF_8);
        if (line.length != HEADER_LENGTH) {
            throw new IllegalStateException("snapshot header has " + line.length + " bytes, expected " + HEADER_LENGTH);
        }
        return line;
    }

    private void payload(RouteSnapshot snapshot) throws IOException {
        append("{\"groups\":[");
        String separator = "\n";
        for (List<Member> group : groups(snapshot.members())) {
            append(separator);
            append(group(group));
            separator = ",\n";
        }
        append("],\n\"topics\":[");
        separator = "\n";
        for (Topic topic : snapshot.topics()) {
            append(separator);
            append(SnapshotJson.topic(topic));
            separator = ",\n";
        }
        append("],\n\"mappings\":[");
        separator = "\n";
        for (TopicQueueMappingInfo mapping : snapshot.mappings()) {
            append(separator);
            append(SnapshotJson.object(writer -> SnapshotJson.mapping(writer, mapping)));
            separator = ",\n";
        }
        append("]}\n");
        flush();
    }

    private static Iterable<List<Member>> groups(List<Member> members) {
        Map<String, List<Member>> groups = new LinkedHashMap<>();
        for (Member member : members) {
            groups.computeIfAbsent(member.broker().brokerName(), name -> new ArrayList<>())
                    .add(member);
        }
        return groups.values();
    }

    /**
     * Encodes a broker group. The acting master flag and the zone are taken from the member with the smallest broker
     * ID.
     */
    private static byte[] group(List<Member> members) {
        Member smallest = members.stream()
                .min((first, second) ->
                        Long.compare(first.broker().brokerId(), second.broker().brokerId()))
                .orElseThrow();
        return SnapshotJson.object(writer -> {
            SnapshotJson.group(
                    writer,
                    smallest.broker().clusterName(),
                    smallest.broker().brokerName(),
                    smallest.broker().enableActingMaster(),
                    smallest.broker().zoneName());
            writer.writeName("members");
            writer.writeColon();
            writer.startArray();
            for (int i = 0; i < members.size(); i++) {
                if (i > 0) {
                    writer.writeComma();
                }
                writer.startObject();
                SnapshotJson.member(writer, members.get(i));
                writer.endObject();
            }
            writer.endArray();
        });
    }

    private void append(String text) throws IOException {
        append(text.getBytes(StandardCharsets.US_ASCII));
    }

    private void append(byte[] bytes) throws IOException {
        checksum.update(bytes);
        length += bytes.length;
        write(bytes);
        if (buffer.position() > CHUNK) {
            flush();
            listener.onChunkWritten();
        }
    }

    private void write(byte[] bytes) throws IOException {
        if (bytes.length > buffer.remaining()) {
            flush();
        }
        if (bytes.length > buffer.remaining()) {
            FileOperations.writeAll(channel, ByteBuffer.wrap(bytes));
        } else {
            buffer.put(bytes);
        }
    }

    private void flush() throws IOException {
        buffer.flip();
        FileOperations.writeAll(channel, buffer);
        buffer.clear();
    }

    // ---- reading

    /** Reads the first line of a file. */
    static Header header(byte[] content) throws BadContentException {
        int end = 0;
        while (end < content.length && content[end] != '\n') {
            end++;
        }
        if (end == content.length) {
            throw new BadContentException("the header line is missing");
        }
        String version = "";
        long seq = 0;
        long savedAt = 0;
        OptionalLong topics = OptionalLong.empty();
        long length = 0;
        String checksum = "";
        OptionalLong format = OptionalLong.empty();
        try {
            JsonReader reader = new JsonReader(content, 0, end, SnapshotRow.MAX_DEPTH);
            reader.beginObject();
            while (reader.nextMember()) {
                switch (reader.name()) {
                    case "format" -> format = OptionalLong.of(reader.longValue());
                    case "version" -> version = reader.string();
                    case "seq" -> seq = reader.longValue();
                    case "savedAt" -> savedAt = reader.longValue();
                    case "topics" -> topics = OptionalLong.of(reader.longValue());
                    case "length" -> length = reader.longValue();
                    case "crc32c" -> checksum = reader.string();
                    default -> reader.skip();
                }
            }
            reader.end();
        } catch (JsonFormatException e) {
            throw new BadContentException("the header line is not valid JSON: " + e.getMessage());
        }
        if (format.isEmpty()) {
            throw new BadContentException("the header line has no format");
        }
        return new Header(format.getAsLong(), version, seq, savedAt, topics, length, checksum, end + 1);
    }

    /** Verifies the payload of a file and reads it into a builder. The caller must have checked the format. */
    static void read(byte[] content, Header header, SnapshotBuilder builder) throws BadContentException {
        if (header.length() != content.length - header.end()) {
            throw new BadContentException(
                    "the payload has " + (content.length - header.end()) + " bytes, expected " + header.length());
        }
        String checksum = SnapshotChangeLog.checksum(content, header.end(), content.length - header.end());
        if (!checksum.equals(header.checksum())) {
            throw new BadContentException("the payload has a wrong checksum");
        }
        try {
            JsonReader reader = builder.newReader(content, header.end(), content.length - header.end());
            builder.readPayload(reader);
            reader.end();
        } catch (JsonFormatException | ArithmeticException | NumberFormatException e) {
            throw new BadContentException("the payload is invalid: " + e.getMessage());
        }
    }
}
