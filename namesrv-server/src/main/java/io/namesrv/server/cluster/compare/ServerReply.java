package io.namesrv.server.cluster.compare;

import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.client.RefusedException;
import java.io.IOException;
import java.util.Optional;

/**
 * The response of a server, or the reason why there is no response.
 *
 * @param value the content of the response; empty if the request failed
 * @param failure the reason for the failure; empty if there is a value
 * @param rejected whether the server responded with an error
 */
public record ServerReply<T>(Optional<T> value, String failure, boolean rejected) {
    static <T> ServerReply<T> of(T value) {
        return new ServerReply<>(Optional.of(value), "", false);
    }

    static <T> ServerReply<T> failed(String failure) {
        return new ServerReply<>(Optional.empty(), failure, false);
    }

    static <T> ServerReply<T> failed(IOException failure) {
        return new ServerReply<>(
                Optional.empty(),
                UntrustedText.sanitizeForLog(String.valueOf(failure.getMessage())),
                failure instanceof RefusedException);
    }
}
