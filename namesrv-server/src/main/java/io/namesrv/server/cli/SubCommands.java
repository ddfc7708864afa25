package io.namesrv.server.cli;

import java.util.List;

/**
 * The names of all subcommands. Without a subcommand, {@code mqnamesrv} starts the name server. The start scripts
 * contain a copy of this list.
 */
public final class SubCommands {
    public static final List<String> NAMES = List.of(
            "bench",
            "brokers",
            "check-config",
            "class-archive",
            "clients",
            "clusters",
            "compare",
            "completion",
            "config",
            "doctor",
            "drain",
            "events",
            "explain",
            "health",
            "impact",
            "route",
            "snapshot",
            "status",
            "topics");

    private SubCommands() {}

    public static boolean contains(String word) {
        return NAMES.contains(word);
    }
}
