package io.namesrv.core.data;

import java.util.Optional;

/**
 * The reason for a rejected change: a limit has been reached.
 *
 * @param key the setting that defines the limit
 */
public record LimitExceeded(String key, long max) {

    /** Returns the exceeded limit if {@code current + added} is greater than {@code max}. A change that adds nothing is always allowed. */
    public static Optional<LimitExceeded> check(String key, long current, long added, long max) {
        return added > 0 && current + added > max ? Optional.of(new LimitExceeded(key, max)) : Optional.empty();
    }

    /** Returns the text for responses and logs: {@code topicsMax: the limit of 500000 is reached}. */
    @Override
    public String toString() {
        return key + ": the limit of " + max + " is reached";
    }
}
