package io.namesrv.remoting;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the process that listens on a TCP port. Works only on Linux, and finds nothing elsewhere. */
public final class ListeningSockets {
    private static final String LISTENING = "0A";
    private static final String HALF_OPEN = "03";

    private ListeningSockets() {}

    /** Returns the sockets as the links in {@code /proc/PID/fd} name them. */
    public static List<Path> onPort(int port) throws IOException {
        return listeners(port).keySet().stream().map(ListeningSockets::link).toList();
    }

    /** Like {@link #onPort}, but omits the sockets that are bound to another address. */
    public static List<Path> accepting(InetAddress host, int port) throws IOException {
        List<Path> sockets = new ArrayList<>();
        for (Map.Entry<String, String> socket : listeners(port).entrySet()) {
            InetAddress bound = parseHost(socket.getValue());
            if (bound.isAnyLocalAddress() || bound.equals(host)) {
                sockets.add(link(socket.getKey()));
            }
        }
        return sockets;
    }

    private static Path link(String inode) {
        return Path.of("socket:[" + inode + "]");
    }

    /** The kernel prints an address as 32-bit numbers, which it reads in the byte order of the machine. */
    private static InetAddress parseHost(String address) throws IOException {
        int digits = address.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(digits / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < digits; i += 8) {
            bytes.putInt(Integer.parseUnsignedInt(address, i, i + 8, 16));
        }
        return InetAddress.getByAddress(bytes.array());
    }

    /** Returns whether the port has exactly one socket, which is bound to the wildcard address. */
    public static boolean isOneForAllAddresses(int port) throws IOException {
        Collection<String> addresses = listeners(port).values();
        return addresses.size() == 1 && addresses.iterator().next().matches("0+:.*");
    }

    /** Returns the hexadecimal address of each socket, by inode. A table that changes can repeat a line. */
    private static Map<String, String> listeners(int port) throws IOException {
        Map<String, String> sockets = new LinkedHashMap<>();
        String portSuffix = ":%04X".formatted(port);
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            if (Files.isReadable(table)) {
                try (Stream<String> lines = Files.lines(table)) {
                    listeningRows(lines)
                            .filter(columns -> columns[1].endsWith(portSuffix))
                            .forEach(columns -> sockets.put(columns[9], columns[1]));
                } catch (UncheckedIOException e) {
                    throw new IOException("cannot read " + table, e);
                }
            }
        }
        return sockets;
    }

    /**
     * The kernel lists the listening sockets first. The rest, one line for each connection, can take seconds to read.
     * Linux 3.x lists the half-open connections of a listening socket directly after it.
     */
    static Stream<String[]> listeningRows(Stream<String> table) {
        return table.skip(1)
                .map(line -> line.strip().split(" +", -1))
                .filter(columns -> !columns[3].equals(HALF_OPEN))
                .takeWhile(columns -> columns[3].equals(LISTENING));
    }

    /** Returns whether this user can see the sockets of the process. */
    public static boolean isVisible(ProcessHandle process) {
        return Files.isReadable(descriptors(process));
    }

    private static Path descriptors(ProcessHandle process) {
        return Path.of("/proc/" + process.pid() + "/fd");
    }

    public static boolean hasOpen(ProcessHandle process, Path socket) {
        try (Stream<Path> descriptors = Files.list(descriptors(process))) {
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
}
