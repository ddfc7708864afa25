package io.namesrv.server.client;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The result of writing a key/value setting. Writes go to all name servers, because they do not exchange data. Each
 * server is in exactly one of the two maps.
 *
 * @param acknowledged the servers that confirmed the write, each with its response time
 * @param failures the servers that did not confirm the write, each with the reason. Such a server may still have
 *     written the value, unless it {@linkplain RefusedException rejected} the request or could not be reached
 */
public record KVWrite(Map<String, Duration> acknowledged, Map<String, IOException> failures) {
    static KVWrite of(Answers<?> answers) {
        Map<String, Duration> acknowledged = new LinkedHashMap<>();
        answers.given().forEach((server, answer) -> acknowledged.put(server, answer.took()));
        return new KVWrite(Collections.unmodifiableMap(acknowledged), answers.failures());
    }

    /** Returns whether all servers confirmed the write. */
    public boolean everywhere() {
        return failures.isEmpty();
    }
}
