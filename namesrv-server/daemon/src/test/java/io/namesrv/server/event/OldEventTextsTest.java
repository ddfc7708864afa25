package io.namesrv.server.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.json.Phrase;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldEventTextsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TOPIC_CHANGED  | changed from 4 write and 4 read queues, permission 6 to 8 write and 2 read queues, permission 4 | 4;4;6;8;2;4
            TOPIC_DELETED  | removed with its broker, which was evicted, had 1 write and 2 read queues, permission 6 | 1;2;6
            TOPIC_CREATED  | 280 more topics in the same transaction | 280
            CONFIG_CHANGED | comparePeers is now , was a:1 | comparePeers;;a:1
            KV_CHANGED     | put namespace=n key=k before=none after="connection closed" | n;k;"connection closed"
            CHANGE_REFUSED | UPDATE_NAMESRV_CONFIG: listenPort: no such setting | UPDATE_NAMESRV_CONFIG;listenPort
            CHANGE_REFUSED | PUT_KV_CONFIG: value is null | PUT_KV_CONFIG
            ACCESS_REFUSED | wrong Signature code=REGISTER_BROKER accessKey=a | REGISTER_BROKER;a
            LIMIT_HIT      | 2 topics skipped, topicsMax: the limit of 5 is reached | 2;topicsMax;5
            LIMIT_HIT      | connection rejected, limit: connectionsMax, and 3 others | connectionsMax;3
            PEER_SYNCED    | 2 brokers, 1 drain and 0 key/value settings loaded from peers | 2;0
            """)
    void only_names_and_numbers_stay_untranslated(EventType kind, String text, String literals) {
        assertThat(OldEventTexts.toPhrase(kind, text).literals()).containsExactly(literals.split(";", -1));
    }

    @Test
    void unknown_sentence_is_quoted() {
        assertThat(OldEventTexts.toPhrase(EventType.LIMIT_HIT, "something else"))
                .isEqualTo(Phrase.of("{}", "something else"));
    }

    @Test
    void any_text_is_preserved() {
        Random random = new Random(1);
        var patterns = OldEventTexts.RECOGNIZER.patterns();
        for (int i = 0; i < 2000; i++) {
            String text = random.ints(1 + random.nextInt(4), 0, patterns.size())
                    .mapToObj(patterns::get)
                    .collect(Collectors.joining(random.nextBoolean() ? ": " : ""));

            assertThat(OldEventTexts.toPhrase(EventType.CHANGE_REFUSED, text).text())
                    .isEqualTo(text);
        }
    }
}
