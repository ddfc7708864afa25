package io.namesrv.core.data;

/**
 * The number of entries that were restored from a snapshot.
 *
 * @param brokers the number of brokers; all of them are provisional until they register
 * @param topics the number of topics
 * @param skipped the number of entries that were skipped because they contradict other entries or exceed a limit of the
 *     route tables
 */
public record RestoreResult(int brokers, int topics, int skipped) {}
