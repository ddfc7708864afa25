package io.namesrv.server.daemon.admin;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the service discovery for Prometheus. */
class DiscoveryDaemonTest {
    private final int port = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", port);

    private JSONArray get(String path) throws Exception {
        return JSON.parseArray(new Http(port).get("/api/v1/discovery/" + path).body());
    }

    @Test
    void brokers_are_targets_with_labels_and_the_port_of_their_exporter() throws Exception {
        daemon.register(master().with("__ZONE_NAME", "z1"), slave().addr("[fd00:0:0:0:0:0:0:2%eth0]:10921"));

        assertThat(get("brokers")).isEqualTo(JSON.parseArray("""
                [{"targets":["10.0.0.1:5557"],"labels":{"cluster":"c1","group":"b1","role":"master","broker_id":"0",
                  "zone":"z1","__meta_rocketmq_address":"10.0.0.1:10911"}},
                 {"targets":["[fd00::2]:5557"],"labels":{"cluster":"c1","group":"b1","role":"slave","broker_id":"1",
                  "__meta_rocketmq_address":"[fd00:0:0:0:0:0:0:2%eth0]:10921"}}]"""));
        assertThat(get("brokers?port=9100"))
                .flatExtracting("targets")
                .containsExactly("10.0.0.1:9100", "[fd00::2]:9100");
        assertThat(get("brokers?portOffset=-10915")).flatExtracting("targets").containsExactly("[fd00::2]:6");
        assertThat(new Http(port)
                        .get("/api/v1/discovery/brokers?port=1&portOffset=1")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void announced_proxies_with_valid_addresses_are_targets() throws Exception {
        for (String address : List.of("proxy-1:5557", "proxy-1:05557", "no-port", "host/path:80")) {
            daemon.request(Request.of(PUT_KV_CONFIG)
                    .with("namespace", "PROXY_EXPORTERS")
                    .with("key", address)
                    .with("value", "c1"));
        }

        assertThat(get("proxies")).isEqualTo(JSON.parseArray("""
                [{"targets":["proxy-1:5557"],"labels":{"cluster":"c1","role":"proxy"}}]"""));
    }

    @ParameterizedTest
    @CsvSource({"brokers?portoffset=5, port or portOffset", "proxies?port=5, none"})
    void unknown_parameter_is_rejected(String path, String expected) throws Exception {
        var response = new Http(port).get("/api/v1/discovery/" + path);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(JSON.parseObject(response.body()).getJSONObject("error"))
                .containsEntry("message", "unknown parameter (expected: " + expected + ")");
    }
}
