package io.namesrv.server.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.DeflaterOutputStream;

/** Creates compressed registration bodies as brokers send them. */
public final class DeflatedBodies {
    /** Represents the body of a broker before release 5.0.0, which has no mappings and no number of mappings. */
    public static final List<String> ABSENT = List.of("absent");

    private DeflatedBodies() {}

    /** Returns the body of a 5.x broker with these topics, each encoded as a topic configuration text. */
    public static byte[] of(String... topics) {
        return deflate(encode(TestBroker.dataVersion(0, 1_700_000_000_000L, 1), List.of(topics), "[]", List.of()));
    }

    /** Returns the content before compression. */
    public static byte[] encode(String dataVersion, List<String> topics, String filterServers, List<String> mappings) {
        return Request.bytes(out -> {
            writeBlock(out, dataVersion);
            writeBlocks(out, topics);
            writeBlock(out, filterServers);
            if (!mappings.equals(ABSENT)) {
                writeBlocks(out, mappings);
            }
        });
    }

    public static byte[] deflate(byte[] content) {
        return Request.bytes(out -> {
            try (DeflaterOutputStream deflating = new DeflaterOutputStream(out)) {
                deflating.write(content);
            }
        });
    }

    private static void writeBlocks(DataOutputStream out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            writeBlock(out, text);
        }
    }

    private static void writeBlock(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
