package io.namesrv.core.data;

/**
 * The topics and mappings of an accepted registration that were not written because of a limit.
 *
 * @param limit the limit that the first of them would have exceeded
 * @param example the name of the first of them
 */
public record SkippedTopics(LimitExceeded limit, int count, String example) {}
