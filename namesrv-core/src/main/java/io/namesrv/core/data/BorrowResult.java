package io.namesrv.core.data;

import java.util.List;

/**
 * The result of borrowing the members of a broker group.
 *
 * @param added the newly borrowed brokers
 * @param skipped the number of brokers, topics and static-topic mappings that were not copied, because they would
 *     exceed a limit of the route tables
 */
public record BorrowResult(RouteChange change, List<BrokerLiveInfo> added, int skipped) {}
