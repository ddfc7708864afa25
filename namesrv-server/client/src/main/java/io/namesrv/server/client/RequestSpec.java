package io.namesrv.server.client;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.ResponseCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Describes a request that can be sent to any name server.
 *
 * @param code the request code
 * @param fields returns the header fields to send to the server with the given address
 * @param reader converts the address of a server and its response to a value; throws a {@link
 *     io.namesrv.remoting.json.JsonFormatException} if the content is invalid
 * @param expectedError selects the error codes that the reader handles; other errors fail the request
 * @param delay the time for which the server may defer its response, which is added to the timeout
 * @param measured whether the response time counts when the client selects the fastest server
 * @param preferredServer the address of the server to query first if it is healthy; empty to query the fastest server
 *     first
 */
record RequestSpec<T>(
        int code,
        Function<String, Map<String, String>> fields,
        BiFunction<String, RemotingCommand, T> reader,
        IntPredicate expectedError,
        Duration delay,
        boolean measured,
        String preferredServer) {

    /** Creates a request with the same header fields for all servers. */
    static <T> RequestSpec<T> of(int code, Map<String, String> fields, Function<RemotingCommand, T> reader) {
        return new RequestSpec<>(
                code,
                server -> fields,
                (server, response) -> reader.apply(response),
                error -> false,
                Duration.ZERO,
                false,
                "");
    }

    /** Creates a request whose result is empty if the server responds with {@code QUERY_NOT_FOUND}. */
    static <T> RequestSpec<Optional<T>> optional(
            int code, Map<String, String> fields, Function<RemotingCommand, Optional<T>> reader) {
        return new RequestSpec<>(
                code,
                server -> fields,
                (server, response) ->
                        response.code() == ResponseCode.SUCCESS ? reader.apply(response) : Optional.empty(),
                error -> error == ResponseCode.QUERY_NOT_FOUND,
                Duration.ZERO,
                false,
                "");
    }

    /** Returns the same request with additional header fields. */
    RequestSpec<T> with(Map<String, String> additionalFields) {
        Function<String, Map<String, String>> allFields = server -> {
            Map<String, String> merged = new HashMap<>(fields.apply(server));
            merged.putAll(additionalFields);
            return merged;
        };
        return new RequestSpec<>(code, allFields, reader, expectedError, delay, measured, preferredServer);
    }

    RemotingCommand request(String server) {
        return RemotingCommand.request(code, fields.apply(server));
    }
}
