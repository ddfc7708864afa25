package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpellingSuggestionTest {
    private static final List<String> KNOWN = List.of("enableTopicList", "listenPort", "status");

    @Test
    void word_with_a_few_different_letters_is_suggested() {
        assertThat(SpellingSuggestion.among(KNOWN, "listenPort")).contains("listenPort");
        assertThat(SpellingSuggestion.among(KNOWN, "enableTopicLst")).contains("enableTopicList");
        assertThat(SpellingSuggestion.hint(KNOWN, "staus")).isEqualTo(" (did you mean status?)");
    }

    @Test
    void swapped_letters_count_as_one_mistake() {
        assertThat(SpellingSuggestion.among(KNOWN, "tsatus")).contains("status");
        assertThat(SpellingSuggestion.among(KNOWN, "stauts")).contains("status");
        assertThat(SpellingSuggestion.among(KNOWN, "statsu")).contains("status");
        assertThat(SpellingSuggestion.among(KNOWN, "tsatsu")).isEmpty();
    }

    @Test
    void nothing_is_suggested_for_a_very_different_word() {
        assertThat(SpellingSuggestion.among(KNOWN, "")).isEmpty();
        assertThat(SpellingSuggestion.among(KNOWN, "x".repeat(100_000))).isEmpty();
        assertThat(SpellingSuggestion.hint(KNOWN, "nameserver")).isEmpty();
    }
}
