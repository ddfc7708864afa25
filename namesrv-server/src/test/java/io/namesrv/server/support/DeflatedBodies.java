package io.namesrv.server.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.zip.Deflater;

/** Creates compressed registration bodies as 5.x brokers send them, without filter servers and queue mappings. */
public final class DeflatedBodies {
    private DeflatedBodies() {}

    /** Returns a body with these topics, each encoded as a topic configuration text. */
    public static byte[] of(String... topics) {
        byte[] plain = Request.bytes(out -> {
            writeBlock(out, TestBroker.dataVersion(0, 1_700_000_000_000L, 1));
            out.writeInt(topics.length);
            for (String topic : topics) {
                writeBlock(out, topic);
            }
            writeBlock(out, "[]");
            out.writeInt(0);
        });
        return deflate(plain);
    }

    public static byte[] deflate(byte[] plain) {
        Deflater deflater = new Deflater();
        deflater.setInput(plain);
        deflater.finish();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        while (!deflater.finished()) {
            out.write(buffer, 0, deflater.deflate(buffer));
        }
        deflater.end();
        return out.toByteArray();
    }

    private static void writeBlock(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
