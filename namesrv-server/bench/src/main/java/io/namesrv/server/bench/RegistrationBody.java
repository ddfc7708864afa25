package io.namesrv.server.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** The body of a registration, as a broker of RocketMQ 5 encodes it. */
final class RegistrationBody {
    private static final int QUEUES = 8;
    private static final long TIMESTAMP = 1_700_000_000_000L;

    /** The start of the body, including the time of {@code mappingDataVersion}. Empty if the body is compressed. */
    private final String head;

    private final ByteBuffer encodedHead;
    private final ByteBuffer tail;
    private final int checksum;

    /** Encodes the topics of a broker. Revisions differ in the data version and in the queues of 1 % of the topics. */
    RegistrationBody(IntFunction<String> names, int[] topics, int revision, boolean compressed) {
        this(
                compressed ? "" : jsonStart(revision),
                direct(compressed ? compressed(names, topics, revision) : jsonEnd(names, topics, revision)));
    }

    private RegistrationBody(String head, ByteBuffer tail) {
        this.head = head;
        this.encodedHead = direct(head.getBytes(US_ASCII));
        this.tail = tail;
        CRC32 crc = new CRC32();
        crc.update(encodedHead.duplicate());
        crc.update(tail.duplicate());
        this.checksum = (int) crc.getValue() & Integer.MAX_VALUE;
    }

    private static ByteBuffer direct(byte[] bytes) {
        return ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
    }

    /** Returns an uncompressed body with another time in {@code mappingDataVersion}. Both bodies share their topics. */
    RegistrationBody withMappingTime(long elapsedMillis) {
        return new RegistrationBody(
                head.substring(0, head.lastIndexOf(':') + 1) + (TIMESTAMP + elapsedMillis) + "}", tail);
    }

    /** Returns a buffer that can be sent without a copy. */
    ByteBuf content() {
        return Unpooled.wrappedBuffer(encodedHead, tail);
    }

    int checksum() {
        return checksum;
    }

    static String dataVersion(int revision) {
        return "{\"counter\":" + (revision + 1) + ",\"stateVersion\":0,\"timestamp\":" + TIMESTAMP + "}";
    }

    /** Returns whether the queue count of this topic changes between revisions. */
    static boolean changes(int topic) {
        return topic % 100 == 0;
    }

    static int queues(int topic, int revision) {
        return changes(topic) ? QUEUES + revision : QUEUES;
    }

    private static byte[] jsonEnd(IntFunction<String> names, int[] topics, int revision) {
        String table = Arrays.stream(topics)
                .mapToObj(topic -> topicJson(names.apply(topic), queues(topic, revision)))
                .collect(Collectors.joining(","));
        return (",\"topicConfigTable\":{" + table
                        + "},\"topicQueueMappingDetailMap\":{},\"topicQueueMappingInfoMap\":{}}}")
                .getBytes(US_ASCII);
    }

    private static String jsonStart(int revision) {
        return "{\"filterServerList\":[],\"topicConfigSerializeWrapper\":{\"dataVersion\":" + dataVersion(revision)
                + ",\"mappingDataVersion\":{\"counter\":0,\"stateVersion\":0,\"timestamp\":" + TIMESTAMP + "}";
    }

    private static String topicJson(String name, int queues) {
        return "\"" + name + "\":{\"attributes\":{},\"order\":false,\"perm\":6,\"readQueueNums\":" + queues
                + ",\"topicFilterType\":\"SINGLE_TAG\",\"topicName\":\"" + name
                + "\",\"topicSysFlag\":0,\"writeQueueNums\":" + queues + "}";
    }

    private static byte[] compressed(IntFunction<String> names, int[] topics, int revision) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION);
        try (DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(body, deflater)))) {
            writeText(out, dataVersion(revision));
            out.writeInt(topics.length);
            for (int topic : topics) {
                int queues = queues(topic, revision);
                writeText(out, names.apply(topic) + " " + queues + " " + queues + " 6 SINGLE_TAG {}");
            }
            writeText(out, "[]"); // filter servers
            out.writeInt(0); // queue mappings
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
        return body.toByteArray();
    }

    private static void writeText(DataOutputStream out, String text) throws IOException {
        out.writeInt(text.length());
        out.writeBytes(text);
    }
}
