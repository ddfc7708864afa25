package io.namesrv.server.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;

/** What can follow a value in the file of a broker. The broker reads the file as Latin-1, and registers the whole text. */
public enum SloppyFile {
    BLANK(" ", UTF_8),
    TAB("\t", UTF_8),
    REMARK("  # it's the master: a, b", UTF_8),
    CHINESE_REMARK("  # 需要改名", UTF_8),

    /** Contains 0x85, which is a line end for some readers, and ends in 0xA0, which is a blank for others. */
    CHINESE_REMARK_AFTER_TAB("\t# 配置可以添加", UTF_8),

    /** Also contains 0xAD, which is invisible. */
    GBK_REMARK(" #名称，协调", Charset.forName("GBK")),

    /** Yields more than 512 characters, and nearly 1,024 bytes. */
    LONG_REMARK(" # " + "this group is in rack 7. ".repeat(24) + "名字".repeat(32), UTF_8);

    private final String suffix;
    private final Charset charset;

    SloppyFile(String suffix, Charset charset) {
        this.suffix = suffix;
        this.charset = charset;
    }

    /** Returns the text that a broker reads if its operator has meant this value. */
    public String read(String value) {
        Properties file = new Properties();
        try {
            file.load(new ByteArrayInputStream(("key = " + value + suffix + "\n").getBytes(charset)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.getProperty("key");
    }

    /**
     * Returns a numbered name that shares no hash bucket with other names. Otherwise, the order of the groups in the
     * routes of Apache's server would depend on the times of their registrations.
     */
    public String nameBeside(List<String> others, int firstNumber) {
        return IntStream.range(firstNumber, firstNumber + 1000)
                .mapToObj(number -> read("broker-" + number))
                .filter(name -> others.stream().noneMatch(other -> bucketOf(other) == bucketOf(name)))
                .findFirst()
                .orElseThrow();
    }

    private static int bucketOf(String name) {
        return (name.hashCode() ^ (name.hashCode() >>> 16)) & 15;
    }
}
