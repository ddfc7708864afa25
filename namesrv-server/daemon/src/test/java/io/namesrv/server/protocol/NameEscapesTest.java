package io.namesrv.server.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.support.SloppyFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class NameEscapesTest {
    @ParameterizedTest
    @EnumSource
    void name_from_a_sloppy_file_becomes_printable_ascii_and_is_restored(SloppyFile file) {
        String name = file.read("broker-a");

        assertThat(NameEscapes.escape(name)).matches("[ -~]+");
        assertThat(NameEscapes.unescape(NameEscapes.escape(name))).isEqualTo(name);
    }

    @ParameterizedTest
    @EnumSource
    void name_as_tables_and_logs_show_it_is_restored(SloppyFile file) {
        String name = file.read("broker-a");

        assertThat(NameEscapes.unescape(UntrustedText.sanitize(name, 8192))).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\\u0009", "a\\\t", "\\u005C", "$1\\", "pay\u202Egnp"})
    void name_that_resembles_an_escape_is_restored(String name) {
        assertThat(NameEscapes.unescape(NameEscapes.escape(name))).isEqualTo(name);
    }

    @Test
    void readable_names_have_no_escapes() {
        assertThat(NameEscapes.escape("北京 broker-a")).isEqualTo("北京 broker-a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\\u1234", "a\\u0041", "\\u00"})
    void arguments_without_a_printed_escape_stay_unchanged(String argument) {
        assertThat(NameEscapes.unescape(argument)).isEqualTo(argument);
    }
}
