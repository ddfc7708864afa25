package io.namesrv.server.route.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.core.route.RouteInvariants;
import io.namesrv.core.testing.ResourceAssertions;
import io.namesrv.core.testing.TestRoutes;
import io.namesrv.server.file.AtomicFile.BadContentException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads arbitrary bytes with valid checksums as snapshot files. Each input is either rejected, or results in consistent
 * tables that can be written and read again.
 */
class SnapshotFuzzTest {
    private static final Pattern LINE_END = Pattern.compile("\n");

    /** Fuzzes the payload of a full snapshot. */
    @FuzzTest
    void full(byte[] payload) throws IOException {
        byte[] file = join(
                "{\"format\":1,\"length\":" + payload.length + ",\"crc32c\":\""
                        + SnapshotChangeLog.checksum(payload, 0, payload.length) + "\"}\n",
                payload);
        ResourceAssertions.assertCheap(file.length, () -> read(file));
        assertHeaderIsReadOrBad(payload);

        Optional<SnapshotBuilder> builder = read(file);
        if (builder.isPresent()) {
            assertMakesTables(builder.get());
        }
    }

    /** Fuzzes the lines of a change log, without their numbers and checksums. */
    @FuzzTest
    void changes(byte[] bytes) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        int n = 0;
        for (String line : LINE_END.split(new String(bytes, StandardCharsets.ISO_8859_1), -1)) {
            String numbered = line.replaceFirst("^\\{", "{\"n\":" + ++n + ",");
            byte[] change = numbered.getBytes(StandardCharsets.ISO_8859_1);
            file.writeBytes(change);
            file.writeBytes((" " + SnapshotChangeLog.checksum(change, 0, change.length) + "\n")
                    .getBytes(StandardCharsets.US_ASCII));
        }
        ResourceAssertions.assertCheap(file.size(), () -> replay(file.toByteArray()));

        assertMakesTables(replay(file.toByteArray()));
    }

    private static byte[] join(String line, byte[] payload) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(line.getBytes(StandardCharsets.US_ASCII));
        file.writeBytes(payload);
        return file.toByteArray();
    }

    private static void assertHeaderIsReadOrBad(byte[] file) throws IOException {
        try {
            assertThat(SnapshotFile.header(new ByteArrayInputStream(file)).end())
                    .isLessThanOrEqualTo(file.length);
        } catch (BadContentException e) {
            assertThat(e).hasMessageContaining("header line");
        }
    }

    private static Optional<SnapshotBuilder> read(byte[] file) {
        SnapshotBuilder builder = new SnapshotBuilder(topics -> {});
        try (InputStream input = new ByteArrayInputStream(file)) {
            SnapshotFile.read(input, file.length, SnapshotFile.header(input), builder);
            return Optional.of(builder);
        } catch (BadContentException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replays the lines up to the first invalid one, as the server does at startup. */
    private static SnapshotBuilder replay(byte[] file) {
        SnapshotBuilder builder = new SnapshotBuilder(topics -> {});
        try {
            assertThat(SnapshotChangeLog.replay(file, builder)).isEmpty();
        } catch (BadContentException e) {
            assertThat(e).hasMessageContaining("line ");
        }
        return builder;
    }

    private static void assertMakesTables(SnapshotBuilder builder) throws IOException {
        RouteInfoManager routes = restore(builder);

        assertThat(SnapshotTest.describe(restore(read(write(routes)).orElseThrow())))
                .isEqualTo(SnapshotTest.describe(routes));
    }

    private static RouteInfoManager restore(SnapshotBuilder builder) {
        RouteInfoManager routes = TestRoutes.create(() -> 0);
        routes.restore(builder.build(), 120_000);
        assertThat(RouteInvariants.violations(routes)).isEmpty();
        return routes;
    }

    private static byte[] write(RouteInfoManager routes) throws IOException {
        Path file = Files.createTempFile("snapshot", ".json");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            SnapshotFile.write(channel, routes.snapshot(), 1, "test", 0, () -> {});
            return Files.readAllBytes(file);
        } finally {
            Files.delete(file);
        }
    }
}
