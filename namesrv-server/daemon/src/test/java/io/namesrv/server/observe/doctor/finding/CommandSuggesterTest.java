package io.namesrv.server.observe.doctor.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.testing.NeedsPosix;
import io.namesrv.server.json.Phrase;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that commands with names from peers are safe to paste into a shell. */
@Isolated("starts processes")
class CommandSuggesterTest {
    private final CommandSuggester suggester =
            new CommandSuggester("127.0.0.1:9876", "127.0.0.1:9876;ns2:9876", List.of(), false, true, false);

    private static Repair create(CommandSuggester suggester, String topic, QueueData queues, String master) {
        TopicChange.Settings target = TopicChange.Settings.of(queues, TopicAttributes.NONE);
        return new TopicCommandLines(suggester, _ -> false)
                .of(new TopicChange(topic, "b1", master, Optional.empty(), Optional.empty(), target, Optional.empty()));
    }

    @Test
    void values_with_shell_operators_are_quoted() {
        assertThat(create(suggester, "a|b%c", new QueueData("b1", 8, 4, 6, 3), "[::1]:10911")
                        .commands())
                .containsExactly(
                        "mqadmin updateTopic -n '127.0.0.1:9876;ns2:9876' -t 'a|b%c' -r 8 -w 4 -p 6 -u true -s true -b '[::1]:10911'");
    }

    @ParameterizedTest
    @NeedsPosix
    @ValueSource(
            strings = {
                "a b",
                "a - b",
                "a'b",
                "{\"a\": [1, \"b\"]}",
                "$(id)",
                "`id`",
                "a\\",
                "a&b",
                "a!",
                "*",
                "~",
                "@file"
            })
    void shell_passes_a_quoted_value_unchanged(String value) throws Exception {
        String command = suggester.updateKey("space", "key", value).commands().get(0);

        Process shell = new ProcessBuilder("sh", "-c", "mqadmin() { printf '%s\\n' \"$@\"; }; " + command).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "updateKvConfig", "-n", "127.0.0.1:9876;ns2:9876", "-s", "space", "-k", "key", "-v", value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " a", "a ", "\"a\"", "a\n", "-c", "a -n b", "\u001b", "a\u202eb"})
    void value_that_mqadmin_would_misread_is_an_omission(String value) {
        Repair repair = suggester.updateKey("space", "key", value);

        assertThat(repair.commands()).isEmpty();
        assertThat(repair.omissions())
                .singleElement()
                .extracting(Phrase::text)
                .asString()
                .startsWith("No command for space/key: a command line cannot pass the value \"");
    }

    @Test
    void only_a_value_with_a_blank_needs_a_recent_mqadmin() {
        assertThat(suggester.updateKey("space", "key", "a b").firstSteps())
                .map(Phrase::text)
                .containsExactly(
                        "Use a recent mqadmin, because its script in 4.7.0 and earlier splits a value at blanks.");
        assertThat(suggester.updateKey("space", "key", "{}").firstSteps()).isEmpty();
    }

    @Test
    void drain_needs_the_variable_without_peers_and_tls_where_it_is_enforced() {
        CommandSuggester alone =
                new CommandSuggester("127.0.0.1:9876", "127.0.0.1:9876", List.of(), false, false, true);

        assertThat(alone.drain(Suggestion.UNDO_DRAIN, "b1").commands())
                .containsExactly("mqnamesrv drain b1 -n \"${NAMESRV_ADDR:?set it to all name servers}\" --tls --undo");
        assertThat(alone.updateBroker(Suggestion.SET_BROKER_PERMISSION, "b:1", "brokerPermission", 6)
                        .commands())
                .containsExactly(
                        "JAVA_OPT=\"$JAVA_OPT -Dtls.enable=true\" mqadmin updateBrokerConfig -n 127.0.0.1:9876 -b b:1 -k brokerPermission -v 6");
    }

    @Test
    void commands_omit_servers_that_are_down_and_name_those_that_need_them_later() {
        CommandSuggester degraded = new CommandSuggester("a:1", "a:1;b:1;c:1", List.of("b:1"), true, true, false);

        Repair key = degraded.updateKey("n", "k", "v");
        Repair topic = create(degraded, "t", new QueueData("b1", 4, 4, 6, 0), "b1:1");
        Repair setting = degraded.updateSetting(Suggestion.ALIGN_SETTING, "b:1", "clusterTest", "true");

        assertThat(key.commands()).containsExactly("mqadmin updateKvConfig -n 'a:1;c:1' -s n -k k -v v");
        assertThat(key.omissions())
                .map(Phrase::text)
                .containsExactly(
                        "The command omits the name servers that do not respond: b:1. Run it for each of them when it is back.");
        assertThat(topic.commands()).containsExactly("mqadmin updateTopic -n 'a:1;c:1' -t t -r 4 -w 4 -p 6 -b b1:1");
        assertThat(topic.omissions())
                .as("the broker registers the topic at each server")
                .isEmpty();
        assertThat(setting.commands()).isEmpty();
        assertThat(setting.omissions())
                .map(Phrase::text)
                .containsExactly("No command for clusterTest: this server gets no response from b:1.");
    }
}
