package io.namesrv.server.client.internal;

/** Converts the body of a response. */
@FunctionalInterface
public interface BodyParser<T> {
    T parse(byte[] body);
}
