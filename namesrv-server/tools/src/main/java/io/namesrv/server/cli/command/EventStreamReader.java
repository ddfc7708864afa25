package io.namesrv.server.cli.command;

import io.namesrv.server.admin.api.EventStreamEndpoint.Gap;
import io.namesrv.server.json.RecordJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the event stream of the admin server (server-sent events). After a lost connection, for example when the name
 * server restarts, the reader reconnects and continues after the last received event. Not thread-safe.
 */
final class EventStreamReader {
    /** The maximum time without received data. The server sends at least a comment every 15 seconds. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(45);

    private static final int MAX_RETRY_SECONDS = 10;
    private static final int MAX_LINE_LENGTH = 1 << 20;

    /** The start of a field. Other lines are comments, which only keep the connection alive. */
    private static final Pattern FIELD = Pattern.compile("(event|id|data): ?");

    private final AdminClient client;
    private final CliContext cliContext;
    private final Consumer<Object> listener;
    private String lastEventId = "0";
    private boolean outputOpen = true;

    EventStreamReader(AdminClient client, CliContext cliContext, Consumer<Object> listener) {
        this.client = client;
        this.cliContext = cliContext;
        this.listener = listener;
    }

    /**
     * Passes new events to the listener until standard output is closed.
     *
     * @param after the sequence number of the last event that the listener already has
     * @return the exit code
     * @throws CliException if the first connection fails, or the server rejects the request
     */
    int readEvents(long after) throws CliException {
        lastEventId = Long.toString(after);
        outputOpen = cliContext.terminal().flush();
        int retrySeconds = 1;
        for (boolean first = true; outputOpen; first = false) {
            String previousEventId = lastEventId;
            try {
                readConnection(first);
            } catch (CliException e) {
                if (first || e.exitCode() != ExitCode.UNREACHABLE) {
                    throw e;
                }
            } catch (IOException e) {
                cliContext.terminal().error("event stream interrupted (" + e.getMessage() + "), reconnecting");
            }
            retrySeconds = lastEventId.equals(previousEventId) ? Math.min(2 * retrySeconds, MAX_RETRY_SECONDS) : 1;
            if (outputOpen && !cliContext.sleeper().sleep(Duration.ofSeconds(retrySeconds))) {
                break;
            }
        }
        return ExitCode.SUCCESS;
    }

    /**
     * Reads events from one connection and prints them. Returns when standard output is closed. Throws an
     * {@link IOException} when the connection ends.
     */
    private void readConnection(boolean first) throws CliException, IOException {
        HttpURLConnection connection = client.open(
                "GET",
                "/api/v1/stream",
                READ_TIMEOUT,
                Map.of("Accept", "text/event-stream", "Last-Event-ID", lastEventId));
        try {
            int status = connection.getResponseCode();
            if (status >= 500 && !first) {
                throw new IOException("HTTP status " + status);
            }
            if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
                if (client.reloadToken()) {
                    throw new IOException("the admin token was replaced");
                }
                throw new CliException("cannot read the event stream: HTTP status 401 (" + client.tokenHint() + ")");
            }
            if (status != HttpURLConnection.HTTP_OK) {
                client.rejectOtherServer(connection);
                throw new CliException("cannot read the event stream: HTTP status " + status);
            }
            try (InputStream in = connection.getInputStream();
                    BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
                while (outputOpen) {
                    dispatch(readMessage(lines));
                }
            }
        } finally {
            connection.disconnect();
        }
    }

    private static String readLine(BufferedReader in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new IOException("connection closed by the server");
            }
            if (line.length() == MAX_LINE_LENGTH) {
                throw new IOException("line exceeds " + MAX_LINE_LENGTH + " characters");
            }
            if (c != '\r') {
                line.append((char) c);
            }
        }
        return line.toString();
    }

    /** Returns the fields of the next message, which ends with an empty line. The server sends each field only once. */
    private static Map<String, String> readMessage(BufferedReader in) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
            Matcher field = FIELD.matcher(line);
            if (field.lookingAt()) {
                fields.put(field.group(1), line.substring(field.end()));
            }
        }
        return fields;
    }

    private void dispatch(Map<String, String> message) {
        String event = message.getOrDefault("event", "");
        String id = message.getOrDefault("id", "");
        String data = message.getOrDefault("data", "");
        if (event.equals("event")) {
            RecordJson.parse(data).ifPresent(listener);
            if (id.matches("[0-9]{1,19}")) {
                lastEventId = id;
            }
        } else if (event.equals("gap")) {
            Optional<Gap> gap = RecordJson.parse(data).map(parsed -> RecordJson.read(parsed, Gap.class));
            if (gap.isEmpty() || gap.get().missed() > 0) {
                cliContext.terminal().error("some events are missing: the server no longer has them");
            }
        } else {
            return;
        }
        outputOpen = cliContext.terminal().flush();
    }
}
