package io.namesrv.server.daemon.observe;

import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the verdict and the exit codes of {@code explain} for mistakes in topics and address views. */
final class ExplainVerdictsDaemonTest {
    private final int adminPort = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", adminPort);

    private static TestBroker broker(int number, Topic topic) {
        return numbered(number).topics(new Topic("TBW102").perm(7), new Topic("b" + number), topic);
    }

    private CliInvocation.Result run(String command, String... arguments) {
        return new CliInvocation(daemon.home())
                .with("adminPort", adminPort)
                .run(Stream.concat(Stream.of(command), Stream.of(arguments)).toArray(String[]::new));
    }

    private List<String> verdict(String... arguments) {
        return run("explain", arguments)
                .out()
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
    }

    /** Returns the exit codes without and with {@code --strict}. */
    private List<Integer> exitCodes(String... arguments) {
        String[] strict =
                Stream.concat(Stream.of("--strict"), Stream.of(arguments)).toArray(String[]::new);
        return List.of(
                run("explain", arguments).exitCode(), run("explain", strict).exitCode());
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 4})
    void write_only_group_is_named_although_another_group_is_readable(int otherPermission) throws Exception {
        daemon.register(broker(1, new Topic("orders").perm(2)), broker(2, new Topic("orders").perm(otherPermission)));

        assertThat(verdict("orders"))
                .containsExactly(
                        "Consumers cannot read the messages of orders that are sent to b1: the permission of the topic or brokerPermission is write-only there.");
        assertThat(exitCodes("orders")).containsExactly(0, 0);
    }

    @Test
    void write_queues_without_read_queues_are_in_the_first_line() throws Exception {
        daemon.register(broker(1, new Topic("orders", 2, 8, 6, 0)));

        assertThat(verdict("orders"))
                .startsWith(
                        "Consumers cannot read all messages of orders: some write queues on b1 are not read queues.",
                        "orders has 8 write queues but 2 read queues on b1.");
        assertThat(exitCodes("orders")).containsExactly(0, 0);
    }

    @Test
    void group_that_accepts_no_messages_needs_no_read_permission() throws Exception {
        daemon.register(broker(1, new Topic("orders").perm(0)), broker(2, new Topic("orders")));

        assertThat(verdict("orders")).startsWith("Producers can send to orders, and consumers can read it.");
    }
}
