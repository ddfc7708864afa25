package io.namesrv.server.daemon.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests arguments in the forms in which shells and documents deliver them. */
class PastedArgumentsDaemonTest {
    private final int port = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", port);

    private CliInvocation.Result run(String line) {
        return new CliInvocation(daemon.home()).with("adminPort", port).run(line.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "20200131143000, true",
        "20990131143000, false",
        "209901311430, false",
        "20990131, false",
        "2020-01-31 14:30:00, true",
        "2099-01-31 14:30, false",
        "1 hour, true",
        "1h b1, true",
        "1h b2, false"
    })
    void since_accepts_a_time_without_separators_or_quotes(String words, boolean shown) throws Exception {
        daemon.register(TestBroker.master());

        CliInvocation.Result result = run("events --since " + words);

        assertThat(result.exitCode()).isZero();
        assertThat(result.out().contains("broker_registered")).isEqualTo(shown);
    }

    @Test
    void dismiss_accepts_a_list_and_names_its_unknown_brokers() throws Exception {
        for (int number = 1; number <= 4; number++) {
            daemon.register(TestBroker.numbered(number));
            daemon.request(TestBroker.numbered(number).unregister());
        }
        await().until(() ->
                run("events --kind broker_unregistered").out().lines().count() == 4);

        assertThat(run("dismiss b1,b2 b3").out())
                .isEqualTo(
                        "b1,b2,b3: 3 lost brokers dismissed, 6 earlier topics forgotten: t1a, t1b, t2a, t2b, t3a, t3b\n");
        assertThat(run("dismiss b4,b5").err()).contains("no lost broker matches b5; the others are dismissed");
    }

    @Test
    void dismiss_takes_each_argument_as_one_name_even_if_it_has_a_comma() throws Exception {
        String[] names = {"a", "b", "a,b", "c,d", "e", "f"};
        for (int number = 0; number < names.length; number++) {
            TestBroker broker = TestBroker.numbered(number).name(names[number]);
            daemon.register(broker);
            daemon.request(broker.unregister());
        }
        await().until(() -> daemon.internals().lostBrokers().list().size() == names.length);

        assertThat(run("dismiss a b").out())
                .isEqualTo("a,b: 2 lost brokers dismissed, 4 earlier topics forgotten: t0a, t0b, t1a, t1b\n");
        assertThat(run("dismiss c,d e --json").out())
                .isEqualTo("{\"broker\":\"c,d,e\",\"dismissed\":2,\"notLost\":0,"
                        + "\"forgottenTopics\":{\"total\":4,\"items\":[\"t3a\",\"t3b\",\"t4a\",\"t4b\"]},"
                        + "\"removedTopics\":{\"total\":0,\"items\":[]}}\n");
        CliInvocation.Result partial = run("dismiss x a,b");

        assertThat(partial.exitCode()).isEqualTo(1);
        assertThat(partial.err())
                .startsWith("no lost broker matches x ")
                .endsWith(
                        "\nthe others are dismissed\na,b: 1 lost broker dismissed, 2 earlier topics forgotten: t2a, t2b\n");
        assertThat(daemon.internals().lostBrokers().list())
                .map(lost -> lost.name())
                .containsExactly("f");
    }

    @Test
    void option_with_a_typographic_dash_is_named_without_its_value() {
        assertThat(run("impact \u2014zone east").err()).contains("zone starts with a typographic dash");
        assertThat(run("topics \u2013token=secret").err())
                .contains("typographic dash")
                .doesNotContain("secret");
    }

    /** Outside of Windows, the backslashes are part of the file's name. */
    @Test
    void path_that_resembles_an_escape_stays_unchanged() throws Exception {
        Path file = daemon.home().resolve("Users\\u0012345\\namesrv.properties");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "listenPort=99999\nadminPort=0\n");

        CliInvocation.Result result = new CliInvocation(daemon.home()).run("check-config", "-c", file.toString());

        assertThat(result.out()).startsWith("error: listenPort: 99999 ");
    }

    @Test
    @NeedsPosix
    void path_with_an_invisible_character_is_accepted_as_commands_print_it() throws Exception {
        Files.writeString(
                daemon.home().resolve("a\tb.properties"), "adminPort=" + port + "\nlistenPort=" + daemon.port());

        CliInvocation.Result result =
                new CliInvocation(daemon.home()).run("health", "-c", daemon.home() + "/a\\u0009b.properties");

        assertThat(result).isEqualTo(new CliInvocation.Result(0, "", ""));
    }

    @Test
    void token_that_resembles_an_escape_stays_unchanged() throws Exception {
        daemon.with("adminToken", "a\\u00E9b").restart();

        CliInvocation.Result result =
                new CliInvocation(daemon.home()).run("status", "--admin", "127.0.0.1:" + port, "--token", "a\\u00E9b");

        assertThat(result.exitCode()).as(result.err()).isZero();
    }
}
