package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.JsonFields;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * An HTTP client for the admin server. The client uses {@link HttpURLConnection}, because {@code
 * java.net.http.HttpClient} takes three times as long to initialize.
 */
final class AdminClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BODY_BYTES = 64 << 20;
    private static final int PAGE_SIZE = 1000;

    /** Prevents an endless loop if the server never returns a last page. */
    private static final int MAX_PAGES = 10_000;

    /** An HTTP response. */
    record Response(int status, String body) {
        boolean isSuccessful() {
            return status / 100 == 2;
        }
    }

    /** The result of reading a list: the last page read, and the total number of items read. */
    record ListEnd(JSONObject lastPage, int itemsRead) {}

    private final String baseUrl;
    private final Optional<String> token;

    /**
     * Creates a client without connecting.
     *
     * @param address {@code HOST:PORT}, with an IPv6 address in brackets
     * @param token the {@code adminToken} of the name server, if it has one
     */
    AdminClient(String address, Optional<String> token) {
        this.baseUrl = "http://" + address;
        this.token = token;
    }

    /** Encodes a text for use in a path or a query. */
    static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * Sends a GET request and returns the response, which can have any status.
     *
     * @throws CliException with {@link ExitCode#UNREACHABLE} if the connection fails, and with {@link ExitCode#FAILURE}
     *     if there is no valid response
     */
    Response get(String path) throws CliException {
        HttpURLConnection connection = open(path, READ_TIMEOUT, Map.of());
        try {
            int status = connection.getResponseCode();
            InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream();
            if (body == null) {
                return new Response(status, "");
            }
            try (body) {
                byte[] bytes = body.readNBytes(MAX_BODY_BYTES + 1);
                if (bytes.length > MAX_BODY_BYTES) {
                    throw new CliException(
                            ExitCode.FAILURE, baseUrl + path + ": response exceeds " + MAX_BODY_BYTES + " bytes");
                }
                return new Response(status, new String(bytes, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw toCliException(e);
        }
    }

    /**
     * Sends a GET request and returns the body of the response if it is successful.
     *
     * @throws CliException if {@link #get} fails or the response has an error status. The exception for an error status
     *     contains the error message of the response
     */
    String getOrThrow(String path) throws CliException {
        Response response = get(path);
        if (!response.isSuccessful()) {
            throw new CliException(ExitCode.FAILURE, errorMessage(response));
        }
        return response.body();
    }

    /** Sends a GET request and returns the body of the successful response as a JSON object. */
    JSONObject json(String path) throws CliException {
        return parseObject(getOrThrow(path));
    }

    /**
     * Reads a list page by page, up to {@code maximum} items.
     *
     * @param query the filter parameters, each starting with {@code &}
     * @param reader receives each page, as text and parsed
     */
    ListEnd readPages(String path, String query, int maximum, BiConsumer<String, JSONObject> reader)
            throws CliException {
        int itemsRead = 0;
        String cursor = "";
        for (int pages = 1; ; pages++) {
            String body = getOrThrow(path + "?limit=" + Math.min(PAGE_SIZE, maximum - itemsRead) + query + cursor);
            JSONObject page = parseObject(body);
            reader.accept(body, page);
            int items = JsonFields.array(page, "items").size();
            itemsRead += items;
            Optional<String> next = JsonFields.optionalText(page, "next");
            if (next.isEmpty() || items == 0 || itemsRead >= maximum || pages == MAX_PAGES) {
                return new ListEnd(page, itemsRead);
            }
            cursor = "&cursor=" + urlEncode(next.get());
        }
    }

    /** Parses the body of a response, which must be a JSON object. */
    JSONObject parseObject(String body) throws CliException {
        return JsonFields.parseObject(body)
                .orElseThrow(() -> new CliException(
                        ExitCode.FAILURE, baseUrl + ": response is not JSON, is this an admin server?"));
    }

    private String errorMessage(Response response) {
        JSONObject error =
                JsonFields.object(JsonFields.parseObject(response.body()).orElseGet(JSONObject::new), "error");
        if (error.isEmpty()) {
            return baseUrl + ": HTTP status " + response.status();
        }
        String hint = JsonFields.optionalText(error, "hint")
                .orElse("")
                .replaceFirst("^see /api/v1/(brokers|config) ", "see mqnamesrv $1 ");
        return JsonFields.text(error, "message") + (hint.isEmpty() ? "" : " (" + hint + ")");
    }

    /**
     * Connects to the server. The caller must read the response and disconnect.
     *
     * @param readTimeout the maximum time without received data
     */
    HttpURLConnection open(String path, Duration readTimeout, Map<String, String> headers) throws CliException {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(baseUrl + path).toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
            connection.setReadTimeout((int) readTimeout.toMillis());
            connection.setInstanceFollowRedirects(false);
            token.ifPresent(text -> connection.setRequestProperty("Authorization", "Bearer " + text));
            // Do not reuse connections: the server could have stopped after the previous request.
            connection.setRequestProperty("Connection", "close");
            headers.forEach(connection::setRequestProperty);
            connection.connect();
            return connection;
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(ExitCode.UNREACHABLE, unreachableMessage(e), e);
        }
    }

    /** Converts a connection or read error to an exception with a message for the user and an exit code. */
    CliException toCliException(IOException failure) {
        boolean unreachable = failure instanceof ConnectException
                || failure instanceof NoRouteToHostException
                || failure instanceof UnknownHostException;
        if (unreachable) {
            return new CliException(ExitCode.UNREACHABLE, unreachableMessage(failure), failure);
        }
        String reason = failure instanceof SocketTimeoutException
                ? "no response within " + READ_TIMEOUT.toSeconds() + " seconds"
                : failure.getMessage() + " (is this the adminPort of a running name server?)";
        return new CliException(ExitCode.FAILURE, baseUrl + ": " + reason, failure);
    }

    private String unreachableMessage(Exception failure) {
        return "cannot reach the admin server at " + baseUrl + ": " + failure.getMessage()
                + " (is the name server running? use --admin HOST:PORT for another address)";
    }
}
