package io.namesrv.server.cli.command;

import io.namesrv.server.admin.AdminToken;
import io.namesrv.server.admin.http.BearerToken;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import java.io.IOException;
import java.util.Optional;

/** The admin token that a command sends, with its source. */
final class CommandToken {
    static final String MISSING_HINT = "set NAMESRV_ADMIN_TOKEN to the adminToken of the server, or pass its -c FILE";

    @FunctionalInterface
    private interface Reader {
        Optional<String> read() throws IOException;
    }

    private final String source;
    private final Reader reader;
    private volatile Optional<String> value = Optional.empty();

    private CommandToken(String source, Reader reader) {
        this.source = source;
        this.reader = reader;
        boolean _ = reload();
    }

    static CommandToken of(String source, String token) {
        return new CommandToken(source, () -> Optional.of(token));
    }

    /** Returns the token of the server with these settings. It has no value if this user cannot read its file. */
    static CommandToken of(NamesrvConfig settings) {
        String source = settings.get(ConfigKeys.ADMIN_TOKEN_FILE)
                .map(file -> "adminTokenFile " + file)
                .orElse("the setting adminToken");
        return new CommandToken(source, () -> new AdminToken(settings).current());
    }

    /** Returns the value of the header {@code Authorization}, if there is a token. */
    Optional<String> header() {
        return value.map(token -> new BearerToken(token).header());
    }

    /**
     * Reads the source again, and returns whether the token has changed. Call this only after a denial, because a server
     * accepts a new token about a second later than its file has it.
     */
    boolean reload() {
        try {
            Optional<String> previous = value;
            value = reader.read();
            return !value.equals(previous);
        } catch (IOException _) {
            return false; // the hint reports the cause
        }
    }

    /** Returns the hint for a request that the server has denied. The text does not contain the token. */
    String hint() {
        try {
            return reader.read().isPresent() ? "the server has rejected the token from " + source : MISSING_HINT;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
