package io.namesrv.server.route.view;

import io.namesrv.core.data.ClusterInfo;
import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.ConfigKey;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.config.yaml.YamlMap;
import io.namesrv.server.config.yaml.YamlMap.BadYamlException;
import io.namesrv.server.file.ReloadingFile.Source;
import io.namesrv.server.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads and validates the file of the setting {@code addressViewsFile}. {@code docs/views.md} describes the format. */
public final class AddressViewsFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final int VIEWS_MAX = 64;

    /**
     * The maximum number of networks in all views together. Validation compares the networks in pairs, and each new
     * connection searches them.
     */
    private static final int NETWORKS_MAX = 1024;

    private static final String SETTING = "addressViewsFile";
    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,64}");

    private static final Set<String> VIEW_KEYS =
            Set.of("name", "networks", "except", "port", "addresses", "brokers", "pattern", "unmapped");

    /** A network that a view lists, with the address ranges that the view excludes. */
    private record Claim(Network network, List<Network> exceptions, String view, int line) {
        boolean overlaps(Claim other) {
            return network.intersection(other.network)
                    .filter(common -> !excludes(common) && !other.excludes(common))
                    .isPresent();
        }

        private boolean excludes(Network part) {
            return exceptions.stream().anyMatch(exception -> exception.covers(part));
        }
    }

    private final Set<String> names = new HashSet<>();
    private final List<Claim> claims = new ArrayList<>();
    private final Map<Integer, String> portOwners = new HashMap<>();
    private int networkCount;

    private AddressViewsFile(NamesrvConfig config) {
        for (ConfigKey<Integer> key : List.of(ConfigKeys.LISTEN_PORT, ConfigKeys.ADMIN_PORT, ConfigKeys.METRICS_PORT)) {
            portOwners.put(config.get(key), key.name());
        }
    }

    /**
     * Reads the views of a file.
     *
     * @param config the settings of the server, whose ports cannot belong to a view
     * @throws IOException if the file cannot be read or is invalid; the message names the file, the line and the cause
     */
    public static List<AddressView> read(Path file, NamesrvConfig config) throws IOException {
        return parse(file, source(file).read(), config);
    }

    static Source source(Path file) {
        return new Source(SETTING, "address views", file, BYTES_MAX, true);
    }

    static List<AddressView> parse(Path file, byte[] content, NamesrvConfig config) throws IOException {
        try {
            String text = TextFile.decode(content).text();
            YamlMap.rejectWrongPunctuation(text);
            return YamlMap.read(text, map -> new AddressViewsFile(config).views(map));
        } catch (BadYamlException e) {
            throw new IOException(describe(file, String.valueOf(e.getMessage())), e);
        }
    }

    /** Returns the probable mistakes in the rules of valid views, each with the file and the line. */
    public static List<String> warnings(Path file, List<AddressView> views) {
        return views.stream()
                .flatMap(view -> view.mapping().warnings().stream())
                .distinct()
                .map(warning -> describe(file, warning))
                .toList();
    }

    /** Describes each rule that applies to no registered broker, with the file and the line, by {@code VIEW/RULE}. */
    public static Map<String, String> unusedRules(Path file, List<AddressView> views, ClusterInfo clusters) {
        List<Broker> brokers = Broker.allOf(clusters);
        Map<String, String> unused = new LinkedHashMap<>();
        for (AddressView view : views) {
            view.mapping()
                    .unusedRules(brokers)
                    .forEach((rule, line) -> unused.put(
                            view.name() + "/" + rule,
                            describe(file, "line " + line + ": the rule matches no registered broker")));
        }
        return unused;
    }

    /** Returns an error message with the name of the setting, the path of the file, and the problem. */
    static String describe(Path file, String problem) {
        return SETTING + ": " + file + ": " + problem;
    }

    private List<AddressView> views(YamlMap file) throws BadYamlException {
        file.rejectUnknownKeys(Set.of("views"));
        List<YamlMap> entries = file.mapList("views");
        if (!file.isList("views")) {
            // A file can end early because writing it has failed. This must not remove the views.
            throw file.invalidValue("views", "missing (for no views, write views: [])");
        }

        if (entries.size() > VIEWS_MAX) {
            throw file.invalidValue("views", "more than " + VIEWS_MAX + " views");
        }
        List<AddressView> views = new ArrayList<>();
        for (YamlMap entry : entries) {
            entry.rejectUnknownKeys(VIEW_KEYS);
            String name = name(entry);
            views.add(new AddressView(name, clients(entry, name), AddressMappingParser.parse(entry)));
        }
        return List.copyOf(views);
    }

    private String name(YamlMap view) throws BadYamlException {
        String name = UserText.ascii(view.required("name"));
        if (!NAME.matcher(name).matches()) {
            throw view.invalidValue("name", "expected up to 64 characters of A-Z a-z 0-9 . _ -");
        }
        if (name.equals(AddressView.NONE.name())) {
            throw view.invalidValue("name", name + " is reserved for the clients outside of all views");
        }
        if (!names.add(name)) {
            throw view.invalidValue("name", "duplicate view " + name);
        }
        return name;
    }

    private ClientMatcher clients(YamlMap view, String name) throws BadYamlException {
        List<Network> exceptions = new ArrayList<>();
        for (YamlMap.Item item : view.items("except")) {
            exceptions.addAll(networks("except", item));
        }
        List<Network> networks = new ArrayList<>();
        for (YamlMap.Item item : view.items("networks")) {
            for (Network network : networks("networks", item)) {
                claim(new Claim(network, exceptions, name, item.line()));
                networks.add(network);
            }
        }
        for (Network exception : exceptions) {
            if (networks.stream().noneMatch(network -> network.covers(exception))) {
                throw view.invalidValue("except", exception + " is not part of a network of this view");
            }
        }
        OptionalInt port = port(view, name);
        if (networks.isEmpty() && port.isEmpty()) {
            throw view.invalidValue("networks", "missing (expected: networks, port or both)");
        }
        return new ClientMatcher(List.copyOf(networks), List.copyOf(exceptions), port, view.line("port"));
    }

    private List<Network> networks(String key, YamlMap.Item item) throws BadYamlException {
        String location = "line " + item.line() + ": " + key + ": ";
        List<String> texts = UserText.splitWords(item.text());
        networkCount += texts.size();
        if (networkCount > NETWORKS_MAX) {
            throw new BadYamlException(location + "more than " + NETWORKS_MAX + " networks in the file");
        }
        try {
            return texts.stream().map(UserText::ascii).map(Network::new).toList();
        } catch (IllegalArgumentException e) {
            throw new BadYamlException(location + e.getMessage());
        }
    }

    private void claim(Claim claim) throws BadYamlException {
        for (Claim earlier : claims) {
            if (!claim.view().equals(earlier.view()) && claim.overlaps(earlier)) {
                throw new BadYamlException("line " + claim.line() + ": networks: " + claim.network() + " overlaps "
                        + earlier.network() + " of view " + earlier.view() + " in line " + earlier.line()
                        + " (use except to separate them)");
            }
        }
        claims.add(claim);
    }

    private OptionalInt port(YamlMap view, String name) throws BadYamlException {
        String text = UserText.ascii(view.text("port"));
        if (text.isEmpty()) {
            return OptionalInt.empty();
        }
        int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > 65535) {
            throw view.invalidValue("port", UntrustedText.sanitizeForLog(text) + " (expected: 1..65535)");
        }
        String owner = portOwners.putIfAbsent(port, "view " + name + " in line " + view.line("port"));
        if (owner != null) {
            throw view.invalidValue("port", port + " is already used by " + owner);
        }
        return OptionalInt.of(port);
    }
}
