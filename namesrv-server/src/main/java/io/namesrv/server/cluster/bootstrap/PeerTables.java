package io.namesrv.server.cluster.bootstrap;

import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.TopicQueueMappingInfo;
import java.util.List;

/** The route tables of a peer. */
record PeerTables(PeerState state, List<RouteSnapshot.Topic> topics, List<TopicQueueMappingInfo> mappings) {}
