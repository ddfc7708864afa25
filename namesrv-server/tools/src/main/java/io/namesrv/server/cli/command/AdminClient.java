package io.namesrv.server.cli.command;

import io.namesrv.remoting.SocketErrors;
import io.namesrv.server.admin.api.Pagination.Page;
import io.namesrv.server.admin.http.AdminAuthorizer;
import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminLimits;
import io.namesrv.server.admin.http.ServerSelector;
import io.namesrv.server.cli.output.HumanReadable;
import io.namesrv.server.json.RecordJson;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/**
 * An HTTP client for the admin server. The client uses {@link HttpURLConnection}, because {@code
 * java.net.http.HttpClient} takes three times as long to initialize.
 */
final class AdminClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    /** Parsed JSON can need 20 times the size of its text, and a command has a heap of 256 MiB. */
    private static final int MAX_BODY_BYTES = 8 << 20;

    private static final int PAGE_SIZE = 1000;

    /** Prevents an endless loop if the server never returns a last page. */
    private static final int MAX_PAGES = 10_000;

    /** An HTTP response. */
    record Response(int status, String body) {
        boolean isSuccessful() {
            return status / 100 == 2;
        }

        boolean isDenial() {
            return status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
        }
    }

    /** The result of reading a list: the last page as parsed JSON, and the number of items read and in the list. */
    record ListEnd(Object lastPage, int itemsRead, int total) {
        /** Returns the note of the server if the filters match nothing or the list is incomplete. */
        Optional<String> note() {
            return lastPage instanceof Map<?, ?> page && page.get("note") instanceof String note
                    ? Optional.of(note)
                    : Optional.empty();
        }
    }

    private final String baseUrl;
    private final Optional<CommandToken> token;
    private final Map<String, String> commonHeaders;

    /**
     * Creates a client without connecting.
     *
     * @param address {@code HOST:PORT}, with an IPv6 address in brackets
     * @param token the {@code adminToken} of the name server, if it has one
     */
    AdminClient(String address, Optional<CommandToken> token) {
        this("http://" + address, token, Map.of());
    }

    private AdminClient(String baseUrl, Optional<CommandToken> token, Map<String, String> commonHeaders) {
        this.baseUrl = baseUrl;
        this.token = token;
        this.commonHeaders = commonHeaders;
    }

    /** Returns a client whose requests fail with {@link ExitCode#UNREACHABLE} if they reach another name server. */
    AdminClient onlyFor(ServerSelector server) {
        return new AdminClient(baseUrl, token, Map.of(ServerSelector.HEADER, server.encode()));
    }

    String host() {
        return baseUrl.substring("http://".length(), baseUrl.lastIndexOf(':'));
    }

    /** Encodes a text for use in a path or a query. */
    static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * Sends a GET request and returns the response, which can have any status.
     *
     * @throws CliException with {@link ExitCode#UNREACHABLE} if the connection fails or reaches another server, and with {@link ExitCode#FAILURE}
     *     if there is no valid response
     */
    Response get(String path) throws CliException {
        return send("GET", path, READ_TIMEOUT, Map.of());
    }

    private Response send(String method, String path, Duration readTimeout, Map<String, String> headers)
            throws CliException {
        Optional<String> sent = authorization();
        Response response = receive(open(method, path, readTimeout, headers));
        // Another thread can already have read the new token.
        return response.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                        && (reloadToken() || !sent.equals(authorization()))
                ? receive(open(method, path, readTimeout, headers))
                : response;
    }

    private Optional<String> authorization() {
        return token.flatMap(CommandToken::header);
    }

    /** Reads the token again after the server has rejected it. Returns whether there is another one to try. */
    boolean reloadToken() {
        return token.isPresent() && token.get().reload();
    }

    /** Returns the hint for a response with the status 401. */
    String tokenHint() {
        return token.map(CommandToken::hint).orElse(CommandToken.MISSING_HINT);
    }

    /** Applies the read timeout to the whole response, because a response that keeps arriving slowly never reaches it. */
    private Response receive(HttpURLConnection connection) throws CliException {
        FutureTask<Response> reading = new FutureTask<>(() -> read(connection));
        new Thread(reading).start();
        try {
            Response response = reading.get(connection.getReadTimeout(), TimeUnit.MILLISECONDS);
            if (response.status() == ServerSelector.OTHER_SERVER.code()) {
                throw otherServer(response);
            }
            return response;
        } catch (ExecutionException e) {
            throw toCliException(Objects.requireNonNullElse(e.getCause(), e), connection);
        } catch (TimeoutException | InterruptedException e) {
            new Thread(connection::disconnect).start(); // can wait for the reading thread
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw toCliException(e, connection);
        }
    }

    /** Throws if an open connection has reached another name server than the selected one. */
    void rejectOtherServer(HttpURLConnection connection) throws CliException, IOException {
        if (connection.getResponseCode() == ServerSelector.OTHER_SERVER.code()) {
            throw otherServer(read(connection));
        }
    }

    private CliException otherServer(Response response) {
        return new CliException(ExitCode.UNREACHABLE, baseUrl + ": " + errorMessage(response));
    }

    private static Response read(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] bytes = body == null ? new byte[0] : body.readNBytes(MAX_BODY_BYTES + 1);
            if (bytes.length > MAX_BODY_BYTES) {
                throw new IOException("response exceeds " + HumanReadable.bytes(MAX_BODY_BYTES));
            }
            return new Response(status, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    /**
     * Sends a GET request and returns the body of the response if it is successful.
     *
     * @throws CliException if {@link #get(String)} fails or the response has an error status. The exception for an error status
     *     contains the error message of the response
     */
    String getOrThrow(String path) throws CliException {
        return bodyOf(get(path));
    }

    /** Like {@link #getOrThrow}, and reads the body as a record. */
    <T> T get(String path, Class<T> type) throws CliException {
        return RecordJson.read(parse(getOrThrow(path)), type);
    }

    /** Like {@link #getOrThrow}, for a POST request without a body. */
    String postOrThrow(String path, Duration readTimeout) throws CliException {
        return bodyOf(post(path, readTimeout));
    }

    /** Like {@link #get(String)}, for a POST request without a body. */
    Response post(String path, Duration readTimeout) throws CliException {
        return send("POST", path, readTimeout, Map.of("Content-Type", "application/json"));
    }

    private String bodyOf(Response response) throws CliException {
        if (!response.isSuccessful()) {
            throw new CliException(errorMessage(response));
        }
        return response.body();
    }

    /** Returns {@code &name=value}, or an empty string if there is no value. */
    static String parameter(String name, Optional<?> value) {
        return value.map(present -> "&" + name + "=" + urlEncode(present.toString()))
                .orElse("");
    }

    /**
     * Reads a list page by page, up to {@code maximum} items.
     *
     * @param query the filter parameters, each starting with {@code &}
     * @param reader receives the text of each page, and its items as parsed JSON
     */
    ListEnd readPages(String path, String query, int maximum, BiConsumer<String, List<?>> reader) throws CliException {
        int itemsRead = 0;
        String cursor = "";
        for (int pages = 1; ; pages++) {
            String body = getOrThrow(path + "?limit=" + Math.min(PAGE_SIZE, maximum - itemsRead) + query + cursor);
            Object json = parse(body);
            Page<?> page = RecordJson.read(json, Page.class);
            reader.accept(body, page.items());
            itemsRead += page.items().size();
            if (page.next().isEmpty() || page.items().isEmpty() || itemsRead >= maximum || pages == MAX_PAGES) {
                return new ListEnd(json, itemsRead, page.total());
            }
            cursor = parameter("cursor", page.next());
        }
    }

    /** Parses the body of a response, which must be a JSON object. */
    Object parse(String body) throws CliException {
        return ResponseTree.parse(body).orElseThrow(() -> unexpected("response is not JSON"));
    }

    /** Returns the error for a response that no name server sends. */
    CliException unexpected(String problem) {
        return new CliException(baseUrl + ": " + problem + ", is this an admin server?");
    }

    /** Returns the message of an error response for the user. */
    String errorMessage(Response response) {
        try {
            Object json = RecordJson.parse(response.body()).orElse(Map.of());
            AdminException.Details error =
                    RecordJson.read(json, AdminException.Body.class).error();
            // The hints of the server name paths and headers of the HTTP API.
            String hint = switch (error.code()) {
                case AdminException.BROKER_NOT_FOUND -> error.hint().replace("/api/v1/", "mqnamesrv ");
                case "unauthorized" -> tokenHint();
                default -> error.hint();
            };
            return error.message() + (hint.isEmpty() ? "" : " (" + hint + ")");
        } catch (RecordJson.ShapeException _) {
            return baseUrl + ": HTTP status " + response.status();
        }
    }

    /**
     * Connects to the server. The caller must read the response and disconnect.
     *
     * @param readTimeout the maximum time without received data
     */
    HttpURLConnection open(String method, String path, Duration readTimeout, Map<String, String> headers)
            throws CliException {
        int length = (method + " " + path + " HTTP/1.1").length();
        if (length > AdminLimits.LINE_MAX) {
            throw new CliException("too many names: the request has " + length + " bytes (expected: at most "
                    + AdminLimits.LINE_MAX + ")");
        }
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(baseUrl + path).toURL().openConnection(Proxy.NO_PROXY);
            connection.setRequestMethod(method);
            connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
            connection.setReadTimeout((int) readTimeout.toMillis());
            connection.setInstanceFollowRedirects(false);
            authorization().ifPresent(header -> connection.setRequestProperty("Authorization", header));
            // Do not reuse connections: the server could have stopped after the previous request.
            connection.setRequestProperty("Connection", "close");
            commonHeaders.forEach(connection::setRequestProperty);
            headers.forEach(connection::setRequestProperty);
            connection.connect();
            return connection;
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(ExitCode.UNREACHABLE, unreachableMessage(e));
        }
    }

    /** Converts a connection or read error to an exception with a message for the user and an exit code. */
    private CliException toCliException(Throwable failure, HttpURLConnection connection) {
        // HttpURLConnection connects again if the server closes the connection without a response.
        if (failure instanceof ConnectException) {
            return new CliException(ExitCode.UNREACHABLE, unreachableMessage(failure));
        }
        String reason = failure instanceof SocketTimeoutException || failure instanceof TimeoutException
                ? "no response within " + connection.getReadTimeout() / 1000 + " seconds"
                : failure.getMessage() + " (is this the adminPort of a running name server?)";
        return new CliException(baseUrl + ": " + reason);
    }

    String unreachableMessage(Throwable failure) {
        String hint = AdminAuthorizer.isLoopback(host())
                ? " (is the name server running? use --admin HOST:PORT for another address)"
                : " (the admin server listens only locally by default: run the command on that machine)";
        return "cannot reach the admin server at " + baseUrl + ": "
                + (failure instanceof UnknownHostException ? "unknown host" : SocketErrors.describe(failure) + hint);
    }
}
