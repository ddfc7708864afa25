package io.namesrv.server.peer.compare;

import io.namesrv.core.internal.RouteDigests;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.peer.directory.PeerClient;
import io.namesrv.server.peer.directory.PeerDirectory;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topics whose routes can differ between this server and its peers, so that the periodic comparison fetches only
 * these. Servers that agree exchange one number per broker group.
 */
final class DigestComparator implements ServerComparator.TopicSelector {
    private static final Logger log = LoggerFactory.getLogger(DigestComparator.class);

    private final PeerDirectory directory;

    DigestComparator(PeerDirectory directory) {
        this.directory = directory;
    }

    @Override
    public Optional<ServerComparator.Selection> select(List<String> servers) {
        try {
            Map<PeerClient, CompletableFuture<Optional<RouteDigests>>> responses = new LinkedHashMap<>();
            for (String server : servers) {
                PeerClient client = directory.client(server);
                responses.put(client, DigestQuery.send(client));
            }
            List<RouteDigests> digests = responses.values().stream()
                    .flatMap(response -> response.join().stream())
                    .toList();
            if (digests.isEmpty() || digests.size() < servers.size()) {
                return Optional.empty();
            }
            Set<String> groups = RouteDigests.differingGroups(digests);
            if (2 * groups.size() > digests.get(0).byGroup().size()) {
                return Optional.empty(); // the lists of so many groups would cost more than they save
            }
            Set<String> topics = new TreeSet<>();
            for (PeerClient client : responses.keySet()) {
                groups.forEach(group -> topics.addAll(client.topicsOf(group).join()));
            }
            return Optional.of(
                    new ServerComparator.Selection(topics, digests.get(0).topics()));
        } catch (IOException | CompletionException | CancellationException e) {
            log.debug(
                    "cannot read digests, comparing all routes reason={}", UntrustedText.sanitizeForLog(e.toString()));
            return Optional.empty();
        }
    }
}
