package io.namesrv.system.field;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Route;
import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/** Samples the clusters and the route of the only broker group up to 20 times per second. */
final class GroupWatch implements AutoCloseable {
    private static final long PAUSE_MILLIS = 50;

    /**
     * @param clusters the clusters in the cluster list
     * @param members id → address, in the route of {@link Clusters#TOPIC}
     */
    record Sample(Set<String> clusters, Map<Long, String> members) {
        static Sample of(String cluster, BrokerSetup... members) {
            return new Sample(
                    Set.of(cluster),
                    Arrays.stream(members).collect(Collectors.toMap(BrokerSetup::id, BrokerSetup::address)));
        }
    }

    private final FutureTask<Map<Sample, Integer>> task;
    private volatile boolean stopped;

    private GroupWatch(NamesrvAddress namesrv) {
        task = new FutureTask<>(() -> watch(namesrv));
    }

    static GroupWatch start(NamesrvProcess namesrv) {
        GroupWatch watch = new GroupWatch(namesrv.endpoint());
        new Thread(watch.task, "group-watch").start();
        return watch;
    }

    static Sample sample(NamesrvProcess namesrv) throws IOException {
        try (Socket connection = namesrv.endpoint().connect()) {
            return sample(connection);
        }
    }

    private static Sample sample(Socket connection) throws IOException {
        JSONObject clusters =
                JSON.parseObject(RawQuery.clusters().send(connection).body()).getJSONObject("clusterAddrTable");
        Map<Long, String> members = new TreeMap<>();
        Route.of(RawQuery.route(Clusters.TOPIC).send(connection))
                .addresses()
                .values()
                .forEach(members::putAll);
        return new Sample(new TreeSet<>(clusters.keySet()), members);
    }

    private Map<Sample, Integer> watch(NamesrvAddress namesrv) throws IOException, InterruptedException {
        Map<Sample, Integer> counts = new LinkedHashMap<>();
        try (Socket connection = namesrv.connect()) {
            do {
                counts.merge(sample(connection), 1, Integer::sum);
                Thread.sleep(PAUSE_MILLIS);
            } while (!stopped);
        }
        return counts;
    }

    /** Returns how often each sample has occurred, in the order of their first occurrence. Fails if a query has failed. */
    Map<Sample, Integer> finish() throws InterruptedException, ExecutionException {
        stopped = true;
        Map<Sample, Integer> counts = task.get();
        System.out.println("samples " + counts);
        return counts;
    }

    @Override
    public void close() {
        stopped = true;
    }
}
