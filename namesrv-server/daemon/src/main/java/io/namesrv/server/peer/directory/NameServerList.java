package io.namesrv.server.peer.directory;

import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.file.ReloadingFile;
import io.namesrv.server.file.ReloadingFile.Source;
import io.namesrv.server.file.TextFile;
import io.namesrv.server.process.JobScheduler;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The name server addresses that brokers and clients get from the admin server. The source is the first setting that is
 * set: {@code nsaddrList}, {@code nsaddrFile} or {@code nsaddrDns}. The file and DNS are read in the background, so
 * requests never wait. If a read fails, the previous list stays in effect.
 */
public final class NameServerList implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NameServerList.class);

    /** How often the file or DNS is checked. The JVM caches DNS results, so most checks cause no query. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final int SERVERS_MAX = 64;
    private static final int FILE_BYTES_MAX = 64 << 10;

    private final DynamicConfig config;
    private final PeerAddresses.Resolver resolver;
    private final @Nullable ReloadingFile<List<String>> file;
    private final Map<String, List<String>> addressesByName = new ConcurrentHashMap<>();
    private final Set<String> unresolved = new ConcurrentSkipListSet<>();
    private final LogRateLimiter dnsWarnings = new LogRateLimiter(1, Duration.ofMinutes(1));
    private final JobScheduler scheduler = new JobScheduler("namesrv-nsaddr");
    private boolean wasOverridden;

    /**
     * Reads {@code nsaddrFile}, if it is set.
     *
     * @throws IOException if the file cannot be read or is invalid
     */
    public NameServerList(DynamicConfig config, PeerAddresses.Resolver resolver) throws IOException {
        this.config = config;
        this.resolver = resolver;
        Optional<Path> path = config.get(ConfigKeys.NSADDR_FILE);
        this.file = path.isPresent() ? open(path.get()) : null;
    }

    /** Reads a file with addresses. The message of an exception names the file and the cause. */
    public static ReloadingFile<List<String>> open(Path path) throws IOException {
        return new ReloadingFile<>(
                new Source("nsaddrFile", "name server addresses", path, FILE_BYTES_MAX, false),
                content -> parse(path, content));
    }

    private static List<String> parse(Path path, byte[] content) throws IOException {
        List<String> addresses = new ArrayList<>();
        String[] lines = TextFile.decode(content).text().split("\\r*\\n|[\\r\\u2028\\u2029]", -1);
        for (int i = 0; i < lines.length; i++) {
            try {
                addresses.addAll(HostPort.readList(lines[i].replaceFirst("(?s)[#\uFF03].*", "")));
            } catch (IllegalArgumentException e) {
                throw new IOException("nsaddrFile: " + path + ":" + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        List<String> servers = HostPort.readList(String.join(";", addresses));
        if (servers.isEmpty() || servers.size() > SERVERS_MAX) {
            throw new IOException(
                    "nsaddrFile: " + servers.size() + " name servers in " + path + ": expected 1.." + SERVERS_MAX);
        }
        return servers;
    }

    /** Starts to poll the file or DNS. Uses a separate thread, because a DNS query can take seconds. */
    public void start() {
        if (file != null || !config.get(ConfigKeys.NSADDR_DNS).isEmpty()) {
            scheduler.submit("name server list", this::refresh);
            scheduler.scheduleWithFixedDelay(CHECK_INTERVAL, "name server list", this::refresh);
        }
    }

    /** Returns the addresses as {@code host:port}; empty if there is no source, or DNS has not responded yet. */
    public List<String> current() {
        List<String> configured = config.get(ConfigKeys.NSADDR_LIST);
        if (!configured.isEmpty()) {
            return configured;
        }
        return file != null ? file.current() : resolved().limit(SERVERS_MAX).toList();
    }

    /**
     * Returns why the file or DNS could not be read, or why some addresses are omitted; empty if there is no problem.
     */
    public Optional<String> problem() {
        if (file != null) {
            return file.error();
        }
        if (!unresolved.isEmpty()) {
            return Optional.of("nsaddrDns: cannot resolve " + String.join(", ", unresolved));
        }
        long count = resolved().count();
        return count <= SERVERS_MAX
                ? Optional.empty()
                : Optional.of(
                        "nsaddrDns: " + count + " addresses, of which only the first " + SERVERS_MAX + " are served");
    }

    private Stream<String> resolved() {
        // DNS rotates its records. Without sorting, clients would see a new list at each poll.
        return addressesByName.values().stream()
                .flatMap(List::stream)
                .distinct()
                .sorted();
    }

    void refresh() {
        boolean overridden = !config.get(ConfigKeys.NSADDR_LIST).isEmpty();
        if (overridden && !wasOverridden) {
            log.warn("nsaddrList overrides nsaddrFile and nsaddrDns servers={}", String.join(";", current()));
        }
        wasOverridden = overridden;
        List<String> previous = current();
        if (file != null) {
            file.reload();
        } else {
            config.get(ConfigKeys.NSADDR_DNS).forEach(this::resolve);
            if (unresolved.isEmpty()) { // otherwise, resolve() has already logged the problem
                problem()
                        .ifPresent(
                                problem -> dnsWarnings.warn(log, "name server list is incomplete reason={}", problem));
            }
        }
        if (!current().equals(previous)) {
            log.info("name server list changed servers={}", String.join(";", current()));
        }
    }

    private void resolve(String name) {
        InetSocketAddress service = HostPort.parse(name).orElseThrow();
        try {
            List<InetAddress> all = List.of(resolver.resolve(service.getHostString()));
            // Prefer IPv4. If the list had the IPv4 and the IPv6 address of a server, brokers would register there
            // twice.
            List<InetAddress> ipv4 =
                    all.stream().filter(Inet4Address.class::isInstance).toList();
            addressesByName.put(
                    name,
                    (ipv4.isEmpty() ? all : ipv4)
                            .stream()
                                    .map(address -> NetUtil.toSocketAddressString(
                                            NetUtil.toAddressString(address), service.getPort()))
                                    .toList());
            unresolved.remove(name);
        } catch (UnknownHostException e) {
            unresolved.add(name);
            dnsWarnings.warn(
                    log,
                    "cannot resolve name servers, the previous ones stay in effect name={} reason={}",
                    name,
                    e.getMessage());
        }
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
