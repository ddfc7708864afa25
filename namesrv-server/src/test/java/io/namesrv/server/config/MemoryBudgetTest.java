package io.namesrv.server.config;

import static io.namesrv.server.config.ConfigFixtures.loaded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBudgetTest {
    private static final long MIB = 1 << 20;
    private static final Pattern HEAP = Pattern.compile("heap (\\d+) of (\\d+) \\(base");

    @TempDir
    Path home;

    @Test
    void defaults_are_unchanged_if_there_is_enough_memory() throws Exception {
        LoadedConfig loaded = loaded(home);

        MemoryBudget.FittedConfig fitted = MemoryBudget.fit(loaded, 4096 * MIB, 1024 * MIB);

        assertThat(fitted.loaded().config().settings())
                .isEqualTo(loaded.config().settings());
        assertThat(fitted.summary())
                .startsWith("maximum memory use in MiB: heap 1568 of 4096 (base 104, connectionsMax 59, ")
                .contains("; direct memory 583 of 1024 (base 32, ");
    }

    @ParameterizedTest
    @ValueSource(ints = {32, 96, 256, 512, 1024})
    void defaults_are_reduced_until_the_total_fits(int mebibytes) throws Exception {
        MemoryBudget.FittedConfig fitted = MemoryBudget.fit(loaded(home), mebibytes * MIB, mebibytes * MIB);

        String total = fitted.summary();
        Matcher heap = HEAP.matcher(total);
        assertThat(heap.find()).as(total).isTrue();
        assertThat(Integer.parseInt(heap.group(1))).isLessThanOrEqualTo(Integer.parseInt(heap.group(2)));
        NamesrvConfig config = fitted.loaded().config();
        assertThat(config.get(LimitKeys.CONNECTIONS_MAX)).isBetween(100, 20_000);
        assertThat(config.routeTableLimits().bytes()).isBetween(4 * MIB, 512 * MIB);
        assertThat(config.get(LimitKeys.BODY_MAX_DECOMPRESSED))
                .isPositive()
                .isLessThan(config.get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX).intValue());
    }

    @Test
    void default_limits_that_depend_on_the_memory_do_not_count_as_changed() throws Exception {
        ConfigFormatter configValues =
                MemoryBudget.fit(loaded(home), 512 * MIB, 512 * MIB).loaded().configValues();

        assertThat(configValues.changed()).noneMatch(line -> line.contains("Max="));
        assertThat(configValues.all())
                .filteredOn(setting -> setting.key().equals("routeTablesMax"))
                .singleElement()
                .satisfies(setting -> {
                    assertThat(setting.source()).isEqualTo("default");
                    assertThat(setting.value())
                            .isEqualTo(setting.defaultValue())
                            .isNotEqualTo(536_870_912L);
                });
    }

    @Test
    void explicit_limits_are_kept_and_defaults_share_the_rest() throws Exception {
        LoadedConfig loaded = loaded(home, "routeTablesMax=150000000", "connectionsMax=10000");

        NamesrvConfig config =
                MemoryBudget.fit(loaded, 512 * MIB, 512 * MIB).loaded().config();

        assertThat(config.routeTableLimits().bytes()).isEqualTo(150_000_000);
        assertThat(config.get(LimitKeys.CONNECTIONS_MAX)).isEqualTo(10_000);
        assertThat(config.kvLimits().bytes()).isLessThan(64 * MIB);
    }

    @Test
    void explicit_limit_that_does_not_fit_is_rejected() throws Exception {
        LoadedConfig loaded = loaded(home, "routeTablesMax=900000000", "connectionsMax=10");

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> MemoryBudget.fit(loaded, 512 * MIB, 512 * MIB))
                .withMessageStartingWith("routeTablesMax: 900000000 may need ")
                .withMessageEndingWith(", from file " + home.resolve("given.properties") + ":1");
        LoadedConfig direct = loaded(home, "outboundTotalMax=1000000000");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> MemoryBudget.fit(direct, 4096 * MIB, 512 * MIB))
                .withMessageStartingWith("outboundTotalMax: 1000000000 may need 954 MiB of direct memory, ");
    }

    @Test
    void disabled_limit_is_reported_as_unlimited() throws Exception {
        MemoryBudget.FittedConfig fitted = MemoryBudget.fit(loaded(home, "routeTablesMax=0"), 512 * MIB, 512 * MIB);

        assertThat(fitted.loaded().config().routeTableLimits().bytes()).isEqualTo(Long.MAX_VALUE);
        assertThat(fitted.summary()).contains("routeTablesMax unlimited");
    }
}
