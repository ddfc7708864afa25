package io.namesrv.server.route.snapshot;

import java.util.OptionalLong;

/**
 * The progress of loading the route snapshot at startup.
 *
 * @param done the number of topics read so far, updated after every 1,000 topics
 * @param total the number of topics in the snapshot; absent if the file does not contain this number
 */
public record LoadProgress(long done, OptionalLong total) {
    /** The initial progress: no topic has been read, and the total is unknown. */
    static final LoadProgress NONE = new LoadProgress(0, OptionalLong.empty());
}
