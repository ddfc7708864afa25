package io.namesrv.server.observe.doctor.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.QueueData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that commands with names from peers are safe to paste into a shell. */
class CommandSuggesterTest {
    private final CommandSuggester suggester =
            new CommandSuggester("127.0.0.1:9876", "127.0.0.1:9876;ns2:9876", false, true, false);

    @Test
    void values_with_shell_operators_are_quoted() {
        assertThat(suggester
                        .updateTopic("a|b%c", new QueueData("b1", 8, 4, 6, 3))
                        .with("-b", "[::1]:10911")
                        .ifSafe())
                .containsExactly(
                        "mqadmin updateTopic -n '127.0.0.1:9876;ns2:9876' -t 'a|b%c' -r 8 -w 4 -p 6 -u true -s true -b '[::1]:10911'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a b",
                "a'b",
                "a\"b",
                "$(id)",
                "`id`",
                "a\n",
                "a\\",
                "a&b",
                "a!",
                "*",
                "-c",
                "@file",
                "\u001b",
                "a\u2019b"
            })
    void unusual_value_gets_no_command(String name) {
        assertThat(suggester
                        .command(Suggestion.UPDATE_TOPIC)
                        .with("-t", name)
                        .with("-c", "c1")
                        .ifSafe())
                .isEmpty();
    }

    @Test
    void drain_needs_the_variable_without_peers_and_tls_where_it_is_enforced() {
        CommandSuggester alone = new CommandSuggester("127.0.0.1:9876", "127.0.0.1:9876", false, false, true);

        assertThat(alone.drain(Suggestion.UNDO_DRAIN, "b1"))
                .containsExactly("mqnamesrv drain b1 -n \"${NAMESRV_ADDR:?set it to all name servers}\" --tls --undo");
        assertThat(alone.updateBroker(Suggestion.SET_BROKER_PERMISSION, "b:1", "brokerPermission", 6))
                .containsExactly(
                        "JAVA_OPT=\"$JAVA_OPT -Dtls.enable=true\" mqadmin updateBrokerConfig -n 127.0.0.1:9876 -b b:1 -k brokerPermission -v 6");
    }
}
