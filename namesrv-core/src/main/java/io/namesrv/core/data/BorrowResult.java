package io.namesrv.core.data;

import java.util.List;

/**
 * The result of borrowing the members of a broker group.
 *
 * @param added the newly borrowed brokers
 * @param skipped the number of brokers, topics and mappings that exceed a limit
 */
public record BorrowResult(RouteChange change, List<BrokerLiveInfo> added, int skipped) {}
