package io.namesrv.system.peers;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The route of a topic in a response of a name server.
 *
 * @param code the response code, 0 if there is a route
 * @param addresses broker name → broker id → address
 * @param perms broker name → permission
 * @param mappedBrokers the brokers that currently have queues of a static topic
 */
public record Route(
        int code, Map<String, Map<Long, String>> addresses, Map<String, Integer> perms, Set<String> mappedBrokers) {
    static final Route NO_RESPONSE = new Route(-1, Map.of(), Map.of(), Set.of());

    /** Matches a broker ID that is written as an unquoted key, as in the routes for older clients. */
    private static final Pattern BARE_KEY = Pattern.compile("([{,])(-?\\d+):");

    private static final int WRITE = 2;

    public static Route of(RawQuery.Response response) {
        Map<String, Map<Long, String>> addresses = new TreeMap<>();
        Map<String, Integer> perms = new TreeMap<>();
        Set<String> mappedBrokers = new TreeSet<>();
        if (response.code() == 0) {
            JSONObject body = JSON.parseObject(BARE_KEY.matcher(response.body()).replaceAll("$1\"$2\":"));
            for (Object element : body.getJSONArray("brokerDatas")) {
                JSONObject broker = (JSONObject) element;
                Map<Long, String> byId = new TreeMap<>();
                broker.getJSONObject("brokerAddrs")
                        .forEach((id, address) -> byId.put(Long.parseLong(id), (String) address));
                addresses.put(broker.getString("brokerName"), byId);
            }
            for (Object element : body.getJSONArray("queueDatas")) {
                JSONObject queues = (JSONObject) element;
                perms.put(queues.getString("brokerName"), queues.getIntValue("perm"));
            }
            JSONObject mappings = body.getJSONObject("topicQueueMappingByBroker");
            if (mappings != null) {
                mappings.forEach((broker, mapping) -> {
                    JSONObject current = ((JSONObject) mapping).getJSONObject("currIdMap");
                    if (current != null && !current.isEmpty()) {
                        mappedBrokers.add(broker);
                    }
                });
            }
        }
        return new Route(response.code(), addresses, perms, mappedBrokers);
    }

    /** Returns whether a producer can send messages: at least one master has writable queues. */
    public boolean isWritable() {
        return perms.entrySet().stream()
                .anyMatch(queues -> (queues.getValue() & WRITE) != 0
                        && addresses.getOrDefault(queues.getKey(), Map.of()).containsKey(0L));
    }

    public boolean isMaster(String address) {
        return addresses.values().stream().anyMatch(byId -> address.equals(byId.get(0L)));
    }

    public boolean lists(String address) {
        return addresses.values().stream().anyMatch(byId -> byId.containsValue(address));
    }
}
