package io.namesrv.server.daemon.observe;

import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.LogLines;
import io.namesrv.server.request.operation.KVConfigProcessor;
import io.namesrv.server.request.operation.NamesrvConfigProcessor;
import io.namesrv.server.request.registration.RegistrationProcessor;
import io.namesrv.server.route.change.RouteChangePublisher;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Tests what a server logs, and at which level. */
@Isolated("reads the log, and changes its level")
final class LoggingDaemonTest {
    private static final int PORT = FreePorts.forServer();
    private static final String TOKEN = "secret";

    @RegisterExtension
    final TestDaemon daemon =
            new TestDaemon().with("adminPort", PORT).with("adminToken", TOKEN).with("adminWriteEnable", true);

    private final Http http = new Http(PORT);

    @Test
    void invalid_request_is_not_logged() throws Exception {
        String headers = "Host: localhost\r\nAuthorization: Bearer " + TOKEN + "\r\nConnection: close\r\n\r\n";
        try (LogLines log = new LogLines(Class.forName("io.namesrv.server.admin.http.AdminHandler"))) {
            assertThat(http.sendRaw("GET /api/v1/topics?q=% HTTP/1.1\r\n" + headers))
                    .startsWith("HTTP/1.1 400 ");
            assertThat(http.sendRaw("GET /api/v1/topics/%zz HTTP/1.1\r\n" + headers))
                    .startsWith("HTTP/1.1 400 ");

            assertThat(log.lines()).isEmpty();
        }
    }

    @Test
    void timeout_out_of_range_is_adjusted_and_logged_once_per_broker() throws Exception {
        try (LogLines log = new LogLines(RegistrationProcessor.class)) {
            daemon.register(
                    master().with("heartbeatTimeoutMillis", 1),
                    master().with("heartbeatTimeoutMillis", 1).counter(2),
                    numbered(2).with("heartbeatTimeoutMillis", 10_000_000));

            assertThat(log.events().stream().map(ILoggingEvent::getFormattedMessage))
                    .filteredOn(line -> line.startsWith("heartbeatTimeoutMillis"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("requested=1 used=1000 ", "broker=b1 "),
                            line -> assertThat(line).contains("requested=10000000 used=600000 ", "broker=b2 "));
        }
    }

    @Test
    void changed_log_level_takes_effect() throws Exception {
        ch.qos.logback.classic.Logger logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("io.namesrv");
        Level previousLevel = logger.getLevel();
        String[] headers = {"Authorization", "Bearer " + TOKEN, "Content-Type", "application/json"};
        try {
            assertThat(http.send("PUT", "/api/v1/config/logLevel", "{\"value\":\"ERROR\"}", headers)
                            .statusCode())
                    .isEqualTo(200);

            assertThat(logger.getLevel()).isEqualTo(Level.ERROR);
        } finally {
            logger.setLevel(previousLevel);
        }
    }

    @Test
    void each_change_of_an_operator_is_logged_in_one_line() throws Exception {
        DaemonConnection operator = daemon.connect();
        String from = " from=127.0.0.1:" + operator.localPort();
        try (LogLines keys = new LogLines(KVConfigProcessor.class);
                LogLines settings = new LogLines(NamesrvConfigProcessor.class);
                LogLines routes = new LogLines(RouteChangePublisher.class)) {
            operator.request(Request.putKey("n\n", "k\n", "v"));
            operator.request(Request.of(UPDATE_NAMESRV_CONFIG).body("evictionMisses=2"));
            operator.request(Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t\n"));
            operator.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b\n"));

            assertThat(keys.lines())
                    .containsExactly("INFO key/value configuration changed operation=put namespace=n\\u000A"
                            + " key=k\\u000A before=none after=\"v\"" + from);
            assertThat(settings.lines())
                    .containsExactly("INFO setting changed key=evictionMisses before=1 after=2" + from);
            assertThat(routes.lines())
                    .containsExactly(
                            "INFO topic deleted topic=t\\u000A rows=0" + from,
                            "INFO write permission changed cause=PERM_WIPED broker=b\\u000A topics=0" + from);
        }
    }
}
