package io.namesrv.server.daemon.access;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ManualJobs;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests access control by accounts whose requests are signed. */
class AclDaemonTest {
    private static final String SECRET = "made-up-secret";
    private static final String ACCOUNTS = """
            accounts:
            - {accessKey: client, secretKey: made-up-secret}
            - {accessKey: broker, secretKey: made-up-secret, namesrvPerm: READ|REGISTER}
            - {accessKey: operator, secretKey: made-up-secret, admin: true}
            - {accessKey: other, secretKey: another-secret}
            """;

    private static final Request QUERY =
            Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1").with("acceptStandardJsonOnly", true);
    private static final Request PUT =
            Request.of(PUT_KV_CONFIG).with("namespace", "n").with("key", "k").with("value", "v");
    private static final Reply WRONG_SIGNATURE = Reply.error(16, "access denied: wrong AccessKey or Signature");

    @TempDir
    static Path directory;

    private static Path accounts;

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("aclEnable", true).with("aclFile", accounts);

    @BeforeAll
    static void write_accounts() throws IOException {
        accounts = directory.resolve("plain_acl.yml");
        Files.writeString(accounts, ACCOUNTS);
    }

    private int responseCode(Request request, String accessKey) throws IOException {
        return daemon.request(request.signed(accessKey, SECRET)).code();
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void account_may_send_only_requests_that_its_permissions_allow(SerializeType serializeType) throws IOException {
        Request register = TestBroker.master().register().encodedAs(serializeType);

        assertThat(List.of(
                        responseCode(register, "broker"),
                        responseCode(register, "client"),
                        responseCode(register, "operator")))
                .containsExactly(0, 16, 0);
        assertThat(List.of(
                        responseCode(QUERY.encodedAs(serializeType), "broker"),
                        responseCode(QUERY.encodedAs(serializeType), "client")))
                .containsOnly(0);
        assertThat(List.of(
                        responseCode(PUT.encodedAs(serializeType), "broker"),
                        responseCode(PUT.encodedAs(serializeType), "client"),
                        responseCode(PUT.encodedAs(serializeType), "operator")))
                .containsExactly(16, 16, 0);
    }

    @Test
    void request_without_a_valid_signature_is_denied() throws IOException {
        assertThat(responseCode(TestBroker.master().register(), "broker")).isZero();

        for (Request request : List.of(
                QUERY,
                QUERY.with("AccessKey", "client"),
                QUERY.signed("client", "another-secret"),
                QUERY.signed("nobody", SECRET),
                QUERY.signed("client", SECRET).with("topic", "t2"),
                QUERY.signed("client", SECRET).body("x"))) {
            Reply denied = daemon.request(request);

            assertThat(denied.code()).as(request.toString()).isEqualTo(16);
            assertThat(denied.remark())
                    .isEqualTo(
                            request.fields().containsKey("AccessKey")
                                    ? "access denied: wrong AccessKey or Signature"
                                    : "access denied: the request needs the signature of an account");
        }
    }

    @Test
    void cached_responses_are_sent_only_for_valid_signatures() throws IOException {
        responseCode(TestBroker.master().register(), "broker");

        for (int round = 0; round < 3; round++) {
            assertThat(responseCode(QUERY, "client")).isZero();
            assertThat(daemon.request(QUERY))
                    .isEqualTo(Reply.error(16, "access denied: the request needs the signature of an account"));
            assertThat(daemon.request(QUERY.signed("client", "another-secret"))).isEqualTo(WRONG_SIGNATURE);
        }
    }

    @Test
    void unsigned_body_is_denied_on_a_verified_connection_too() throws IOException {
        responseCode(TestBroker.master().register(), "broker");
        try (DaemonConnection validClient = daemon.connect()) {
            for (int round = 0; round < 3; round++) {
                assertThat(validClient.request(QUERY.signed("client", SECRET)).code())
                        .isZero();
                assertThat(validClient
                                .request(QUERY.signed("client", SECRET).body("x"))
                                .code())
                        .isEqualTo(16);
            }
        }
    }

    @Test
    void too_many_wrong_signatures_block_the_account_except_on_verified_connections() throws IOException {
        responseCode(TestBroker.master().register(), "broker");
        try (DaemonConnection validClient = daemon.connect()) {
            assertThat(validClient.request(QUERY.signed("client", SECRET)).code())
                    .isZero();
            try (DaemonConnection guessingClient = daemon.connect()) {
                for (int guess = 0; guess < 10; guess++) {
                    guessingClient.request(QUERY.signed("client", "guess" + guess));
                }
                assertThat(guessingClient.request(QUERY.signed("client", SECRET)))
                        .isEqualTo(WRONG_SIGNATURE);
                assertThat(guessingClient
                                .request(QUERY.signed("other", "another-secret"))
                                .code())
                        .isZero();
                assertThat(guessingClient.request(QUERY.signed("client", SECRET)))
                        .isEqualTo(WRONG_SIGNATURE);
            }

            assertThat(validClient.request(QUERY.signed("client", SECRET)).code())
                    .isZero();
        }
    }

    @Test
    void verified_connection_is_blocked_after_its_own_wrong_signatures() throws IOException {
        responseCode(TestBroker.master().register(), "broker");
        try (DaemonConnection validClient = daemon.connect()) {
            assertThat(validClient.request(QUERY.signed("client", SECRET)).code())
                    .isZero();
            for (int guess = 0; guess < 10; guess++) {
                validClient.request(QUERY.signed("client", "guess" + guess));
            }

            assertThat(validClient.request(QUERY.signed("client", SECRET))).isEqualTo(WRONG_SIGNATURE);
        }
    }

    @Test
    void changed_accounts_file_is_applied_unless_it_is_invalid_or_missing() throws IOException {
        assertThat(responseCode(PUT, "client")).isEqualTo(16);
        try {
            Files.writeString(accounts, "accounts: [{accessKey: client, secretKey: made-up-secret, admin: true}]");
            await().until(() -> responseCode(PUT, "client") == 0);
            assertThat(responseCode(PUT, "operator")).isEqualTo(16);

            Files.writeString(accounts, "accounts: [");
            daemon.internals().access().accountsFile().orElseThrow().reload();
            assertThat(responseCode(PUT, "client")).isZero();

            Files.delete(accounts);
            daemon.internals().access().accountsFile().orElseThrow().reload();
            assertThat(responseCode(PUT, "client")).isZero();
        } finally {
            Files.writeString(accounts, ACCOUNTS);
        }
    }

    @Test
    void nine_wrong_signatures_do_not_block_the_account() throws IOException {
        daemon.connect().requestAll(Collections.nCopies(9, PUT.signed("operator", "another-secret")));

        assertThat(responseCode(PUT, "operator")).isZero();
    }

    @Test
    void account_needs_no_signature_from_its_own_addresses_and_keeps_its_permissions() throws Exception {
        Path file = Files.writeString(daemon.home().resolve("acl.yml"), """
                accounts:
                  - {accessKey: client, secretKey: made-up-secret, whiteRemoteAddress: 10.1.0.*}
                  - {accessKey: operator, secretKey: made-up-secret, whiteRemoteAddress: 10.1.0.*, admin: true}
                """);
        daemon.with("aclFile", file).with("proxyProtocolFrom", "127.0.0.1").restart();
        Request unsigned = PUT.with("AccessKey", "operator");

        assertThat(daemon.connectFrom("10.1.0.5").request(unsigned)).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.connectFrom("10.2.0.5").request(unsigned)).isEqualTo(WRONG_SIGNATURE);
        assertThat(daemon.connectFrom("10.1.0.5").request(PUT.with("AccessKey", "client")))
                .isEqualTo(Reply.error(16, "access denied: the account does not have the permission ADMIN"));
        assertThat(daemon.internals().events(EventType.KV_CHANGED))
                .extracting(EventDetails::peer)
                .containsExactly("10.1.0.5:4000 accessKey=operator");
    }

    @Test
    void wrong_signatures_also_block_the_verified_connection_that_sends_them() throws IOException {
        assertThat(responseCode(PUT, "operator")).isZero();

        for (int i = 0; i < 10; i++) {
            daemon.request(PUT.signed("operator", "another-secret"));
        }

        assertThat(responseCode(PUT, "operator")).isEqualTo(16);
    }

    @Test
    void open_connection_loses_its_permissions_when_its_address_is_no_longer_trusted() throws Exception {
        Path file = Files.writeString(
                daemon.home().resolve("acl.yml"), ACCOUNTS + "trusted: [{address: '*', namesrvPerm: ANY}]");
        try (ManualJobs jobs = new ManualJobs(daemon.with("aclFile", file))) {
            assertThat(daemon.request(PUT)).isEqualTo(Reply.SUCCESS);

            Files.writeString(file, ACCOUNTS);
            jobs.run("accounts", Duration.ofSeconds(1));
            jobs.run("accounts", Duration.ofSeconds(1)); // a file is applied when two reads agree

            assertThat(daemon.request(PUT).code()).isEqualTo(16);
            assertThat(daemon.internals().events(EventType.ACCOUNTS_RELOADED))
                    .extracting(EventDetails::text)
                    .containsExactly("accounts: 4, trusted entries: 0");
        }
    }
}
