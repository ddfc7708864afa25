package io.namesrv.server.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONWriter.Feature;
import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerMemberGroup;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.SystemTopics;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.server.client.wire.TopicJson;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ResponseBodyEncoderTest {
    private static final SortedMap<Long, String> ADDRS =
            new TreeMap<>(Map.of(0L, "10.0.0.1:10911", 1L, "10.0.0.2:10911"));

    private static final TopicRouteData ROUTE = new TopicRouteData(
            List.of(new QueueData("名", 4, 8, 6, 0)),
            List.of(new BrokerData("C1", "名", ADDRS, true, "z1")),
            Map.of("10.0.0.1:10911", List.of("10.0.0.9:1")),
            new TreeMap<>());

    private static String text(byte[] body) {
        return new String(body, StandardCharsets.UTF_8);
    }

    @Test
    void standard_json_quotes_keys_and_escapes_non_ascii_characters() {
        assertThat(text(ResponseBodyEncoder.topicRoute(ROUTE, "", Dialect.STANDARD)))
                .isEqualTo("{\"brokerDatas\":[{\"brokerAddrs\":{\"0\":\"10.0.0.1:10911\",\"1\":\"10.0.0.2:10911\"},"
                        + "\"brokerName\":\"\\u540D\",\"cluster\":\"C1\",\"enableActingMaster\":true,\"zoneName\":\"z1\"}],"
                        + "\"filterServerTable\":{\"10.0.0.1:10911\":[\"10.0.0.9:1\"]},"
                        + "\"queueDatas\":[{\"brokerName\":\"\\u540D\",\"perm\":6,\"readQueueNums\":4,\"topicSysFlag\":0,"
                        + "\"writeQueueNums\":8}]}");
    }

    @Test
    void older_clients_get_unquoted_keys_and_utf8() {
        assertThat(text(ResponseBodyEncoder.topicRoute(ROUTE, "名:4", Dialect.BARE_KEYS)))
                .contains("\"brokerAddrs\":{0:\"10.0.0.1:10911\",1:\"10.0.0.2:10911\"}")
                .contains("\"brokerName\":\"名\"")
                .contains("\"orderTopicConf\":\"名:4\"");
    }

    @Test
    void absent_members_are_omitted() {
        TopicQueueMappingInfo mapping =
                new TopicQueueMappingInfo("T1", "__global__", 2, "b", 5, false, new TreeMap<>(Map.of(0, 0, 1, 1)));
        TopicRouteData route = new TopicRouteData(
                List.of(),
                List.of(new BrokerData("C1", "b", ADDRS, false, "")),
                Map.of(),
                new TreeMap<>(Map.of("b", mapping)));

        String body = text(ResponseBodyEncoder.topicRoute(route, "", Dialect.STANDARD));

        assertThat(body)
                .doesNotContain("zoneName")
                .doesNotContain("orderTopicConf")
                .contains("\"filterServerTable\":{}")
                .contains("\"topicQueueMappingByBroker\":{\"b\":{\"bname\":\"b\",\"currIdMap\":{\"0\":0,\"1\":1},"
                        + "\"dirty\":false,\"epoch\":5,\"scope\":\"__global__\",\"topic\":\"T1\",\"totalQueues\":2}}");
    }

    @Test
    void other_bodies_have_the_json_that_tools_expect() {
        ClusterInfo info = new ClusterInfo(
                new TreeMap<>(Map.of("b", new BrokerData("C1", "b", ADDRS, false, ""))),
                new TreeMap<>(Map.of("C1", new TreeSet<>(List.of("b")))));

        assertThat(text(ResponseBodyEncoder.clusterInfo(info, Dialect.BARE_KEYS)))
                .isEqualTo("{\"brokerAddrTable\":{\"b\":{\"brokerAddrs\":{0:\"10.0.0.1:10911\",1:\"10.0.0.2:10911\"},"
                        + "\"brokerName\":\"b\",\"cluster\":\"C1\",\"enableActingMaster\":false}},"
                        + "\"clusterAddrTable\":{\"C1\":[\"b\"]}}");
        assertThat(text(ResponseBodyEncoder.memberGroup(new BrokerMemberGroup("C1", "b", ADDRS))))
                .isEqualTo("{\"brokerMemberGroup\":{\"brokerAddrs\":{0:\"10.0.0.1:10911\",1:\"10.0.0.2:10911\"},"
                        + "\"brokerName\":\"b\",\"cluster\":\"C1\"}}");
        assertThat(text(ResponseBodyEncoder.topicList(List.of("T1", "%RETRY%g"))))
                .isEqualTo("{\"topicList\":[\"T1\",\"%RETRY%g\"]}");
        assertThat(text(ResponseBodyEncoder.systemTopics(new SystemTopics(List.of("C1"), Optional.of("a:1")))))
                .isEqualTo("{\"brokerAddr\":\"a:1\",\"topicList\":[\"C1\"]}");
        assertThat(text(ResponseBodyEncoder.systemTopics(new SystemTopics(List.of(), Optional.empty()))))
                .isEqualTo("{\"topicList\":[]}");
        assertThat(text(ResponseBodyEncoder.kvTable(Map.of("k", "a\"b\n"))))
                .isEqualTo("{\"table\":{\"k\":\"a\\\"b\\n\"}}");
        assertThat(text(ResponseBodyEncoder.dataVersion(new DataVersion(1, 2, 3))))
                .isEqualTo("{\"counter\":3,\"stateVersion\":1,\"timestamp\":2}");
    }

    @ParameterizedTest
    @EnumSource
    void random_routes_and_clusters_have_the_same_bytes_as_with_the_library(Dialect dialect) {
        Random random = new Random(105);
        for (int round = 0; round < 2_000; round++) {
            TopicRouteData route = randomRoute(random);
            String orderTopicConf = randomText(random);
            ClusterInfo info = new ClusterInfo(
                    new TreeMap<>(route.brokerDatas().stream()
                            .collect(Collectors.toMap(
                                    BrokerData::brokerName, group -> group, (first, second) -> first))),
                    new TreeMap<>(Map.of(randomText(random), new TreeSet<>(List.of(randomText(random))))));

            assertThat(ResponseBodyEncoder.topicRoute(route, orderTopicConf, dialect))
                    .as("%s", route)
                    .isEqualTo(encodeWithLibrary(members(route, orderTopicConf), dialect));
            assertThat(ResponseBodyEncoder.clusterInfo(info, dialect))
                    .as("%s", info)
                    .isEqualTo(encodeWithLibrary(members(info), dialect));
        }
    }

    private static TopicRouteData randomRoute(Random random) {
        TopicRouteData route =
                new TopicRouteData(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new TreeMap<>());
        for (int groups = random.nextInt(4); groups > 0; groups--) {
            String name = randomText(random);
            SortedMap<Long, String> addrs = new TreeMap<>();
            for (int members = random.nextInt(1, 4); members > 0; members--) {
                addrs.put(random.nextLong() >>> random.nextInt(1, 64), randomText(random));
            }
            route.brokerDatas()
                    .add(new BrokerData(randomText(random), name, addrs, random.nextBoolean(), randomText(random)));
            route.queueDatas()
                    .add(new QueueData(
                            name, random.nextInt(99), random.nextInt(99), random.nextInt(8), random.nextInt()));
            if (random.nextInt(4) == 0) {
                route.filterServerTable().put(randomText(random), List.of(randomText(random)));
                route.topicQueueMappingByBroker()
                        .put(
                                name,
                                new TopicQueueMappingInfo("T1", "s", 1, name, 5, false, new TreeMap<>(Map.of(0, 1))));
            }
        }
        return route;
    }

    /** Returns a text that can contain control characters, quotes and unpaired surrogates. */
    private static String randomText(Random random) {
        int[] bounds = {0x80, 0x80, 0x80, 0x100, 0x800, 0x20000};
        int[] codePoints = random.ints(random.nextInt(12), 0, bounds[random.nextInt(bounds.length)])
                .toArray();
        return new String(codePoints, 0, codePoints.length);
    }

    private static Map<String, Object> members(TopicRouteData route, String orderTopicConf) {
        Map<String, Object> mappings = new TreeMap<>();
        route.topicQueueMappingByBroker().forEach((name, mapping) -> mappings.put(name, TopicJson.toJson(mapping)));
        Map<String, Object> members = new TreeMap<>();
        members.put(
                "brokerDatas",
                route.brokerDatas().stream()
                        .map(ResponseBodyEncoderTest::members)
                        .toList());
        members.put("filterServerTable", route.filterServerTable());
        members.put("orderTopicConf", orderTopicConf);
        members.put(
                "queueDatas",
                route.queueDatas().stream()
                        .map(ResponseBodyEncoderTest::members)
                        .toList());
        members.put("topicQueueMappingByBroker", mappings);
        members.remove("orderTopicConf", "");
        members.remove("topicQueueMappingByBroker", Map.of());
        return members;
    }

    private static Map<String, Object> members(QueueData queue) {
        Map<String, Object> members = new TreeMap<>();
        members.put("brokerName", queue.brokerName());
        members.put("perm", queue.perm());
        members.put("readQueueNums", queue.readQueueNums());
        members.put("topicSysFlag", queue.topicSysFlag());
        members.put("writeQueueNums", queue.writeQueueNums());
        return members;
    }

    private static Map<String, Object> members(ClusterInfo info) {
        Map<String, Object> groups = new TreeMap<>();
        info.brokerAddrTable().forEach((name, group) -> groups.put(name, members(group)));
        return new TreeMap<>(Map.of("brokerAddrTable", groups, "clusterAddrTable", info.clusterAddrTable()));
    }

    private static Map<String, Object> members(BrokerData group) {
        Map<String, Object> members = new TreeMap<>();
        members.put("brokerAddrs", group.brokerAddrs());
        members.put("brokerName", group.brokerName());
        members.put("cluster", group.cluster());
        members.put("enableActingMaster", group.enableActingMaster());
        members.put("zoneName", group.zoneName());
        members.remove("zoneName", "");
        return members;
    }

    private static byte[] encodeWithLibrary(Map<String, Object> body, Dialect dialect) {
        return dialect == Dialect.BARE_KEYS
                ? JSON.toJSONBytes(body)
                : JSON.toJSONString(body, Feature.WriteNonStringKeyAsString, Feature.EscapeNoneAscii)
                        .getBytes(StandardCharsets.US_ASCII);
    }
}
