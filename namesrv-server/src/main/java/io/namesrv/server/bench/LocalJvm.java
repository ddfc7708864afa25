package io.namesrv.server.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Java process of a server on this machine. It can only be found on Linux, and only by its user or by root. */
record LocalJvm(ProcessHandle process, Duration timeout) implements ResourceUsage {
    private static final String LISTENING = "0A";
    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    /** Finds the server by its port. Ignores programs other than Java, which only forward the port. */
    static ResourceUsage listeningOn(InetSocketAddress address, Duration timeout) throws IOException {
        List<Path> sockets = address.getAddress().isLoopbackAddress() ? listeningSockets(address.getPort()) : List.of();
        if (sockets.size() != 1) {
            return UNKNOWN;
        }
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .filter(process -> hasOpen(process, sockets.get(0)))
                .findFirst()
                .<ResourceUsage>map(process -> new LocalJvm(process, timeout))
                .orElse(UNKNOWN);
    }

    private static List<Path> listeningSockets(int port) throws IOException {
        List<Path> sockets = new ArrayList<>();
        String portSuffix = ":%04X".formatted(port);
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            for (String line : Files.isReadable(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] columns = line.strip().split(" +", -1);
                if (columns[1].endsWith(portSuffix) && columns[3].equals(LISTENING)) {
                    sockets.add(Path.of("socket:[" + columns[9] + "]"));
                }
            }
        }
        // A table that changes while it is read can repeat a line.
        return sockets.stream().distinct().toList();
    }

    private static boolean hasOpen(ProcessHandle process, Path socket) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
            return descriptors.anyMatch(descriptor -> linksTo(descriptor, socket));
        } catch (IOException | UncheckedIOException e) {
            return false; // the process has ended or belongs to another user
        }
    }

    private static boolean linksTo(Path descriptor, Path socket) {
        try {
            return Files.readSymbolicLink(descriptor).equals(socket);
        } catch (IOException e) {
            return false; // closed in the meantime
        }
    }

    @Override
    public double cpuNanos() {
        return process.info()
                .totalCpuDuration()
                .map(time -> (double) time.toNanos())
                .orElse(Double.NaN);
    }

    @Override
    public double heapBytes() throws IOException {
        jcmd("GC.run"); // objects with cleaners need two collections
        Matcher total = HISTOGRAM_TOTAL.matcher(jcmd("GC.class_histogram"));
        if (!total.find()) {
            throw new IOException("jcmd cannot read the heap of process " + process.pid());
        }
        return Double.parseDouble(total.group(1));
    }

    private String jcmd(String command) throws IOException {
        Path program = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        // Newer JVMs stay paused until their output is read, and a pipe can fill up.
        Path output = Files.createTempFile("namesrv-jcmd", ".txt");
        try {
            Process jcmd = new ProcessBuilder(program.toString(), Long.toString(process.pid()), command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(jcmd::destroyForcibly);
            jcmd.onExit().join();
            return Files.readString(output, ISO_8859_1);
        } finally {
            Files.delete(output);
        }
    }
}
