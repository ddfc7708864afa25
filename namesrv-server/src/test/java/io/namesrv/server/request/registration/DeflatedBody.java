package io.namesrv.server.request.registration;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.DeflaterOutputStream;

/** Builds compressed registration bodies in the form that brokers send. */
final class DeflatedBody {
    /** Represents the body of a broker before release 5.0.0, which has no mappings and no number of mappings. */
    static final List<String> ABSENT = List.of("absent");

    private DeflatedBody() {}

    /** Returns the content before compression. */
    static byte[] encode(String dataVersion, List<String> topics, String filterServers, List<String> mappings) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            writeBlock(out, dataVersion);
            writeBlocks(out, topics);
            writeBlock(out, filterServers);
            if (!mappings.equals(ABSENT)) {
                writeBlocks(out, mappings);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return bytes.toByteArray();
    }

    private static void writeBlocks(DataOutputStream out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            writeBlock(out, text);
        }
    }

    private static void writeBlock(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static byte[] deflate(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return bytes.toByteArray();
    }
}
