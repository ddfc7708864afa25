package io.namesrv.server.config;

import static io.namesrv.remoting.netty.ConnectionPolicy.PLAIN_BYTES;
import static io.namesrv.server.config.ConfigFixtures.loaded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.remoting.netty.Capacity;
import io.namesrv.remoting.netty.Capacity.Bound;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBudgetTest {
    private static final long MIB = 1 << 20;

    @TempDir
    Path home;

    private MemoryBudget budget(long heapMib, String... settings) throws Exception {
        return new MemoryBudget(loaded(home, settings).config(), heapMib * MIB, 512 * MIB);
    }

    private static Capacity capacity(MemoryBudget budget, long tableBytes, int bytesPerConnection) {
        return budget.connectionPolicy(() -> tableBytes, () -> 0).capacity(bytesPerConnection, Integer.MAX_VALUE);
    }

    /** The figures are the limits of release 1.1.0, rounded down. */
    @ParameterizedTest
    @CsvSource({
        "64, 1365, 9",
        "128, 3276, 22",
        "256, 8504, 58",
        "384, 13731, 93",
        "1024, 20000, 272",
        "4096, 20000, 512"
    })
    void connections_and_tables_keep_their_guaranteed_shares(int heapMib, int connections, int tablesMib)
            throws Exception {
        MemoryBudget budget = budget(heapMib);
        long tablesMax = budget.fit().routeTableLimits().bytes();

        assertThat(tablesMax).isGreaterThanOrEqualTo(tablesMib * MIB);
        assertThat(capacity(budget, tablesMax, PLAIN_BYTES).connections()).isGreaterThanOrEqualTo(connections);
    }

    @Test
    void connections_get_the_memory_that_the_tables_do_not_use() throws Exception {
        assertThat(capacity(budget(1024), 50 * MIB, PLAIN_BYTES).connections()).isGreaterThan(100_000);
        assertThat(capacity(budget(1024), 300 * MIB, PLAIN_BYTES).connections()).isBetween(40_000, 50_000);
    }

    @Test
    void capacity_names_its_bound() throws Exception {
        assertThat(capacity(budget(256), 0, PLAIN_BYTES).bound()).isEqualTo(Bound.HEAP);
        assertThat(capacity(budget(4096), 0, PLAIN_BYTES)).isEqualTo(new Capacity(196_608, Bound.DIRECT_MEMORY));
        assertThat(capacity(budget(256, "connectionsMax=40000"), 50 * MIB, PLAIN_BYTES))
                .isEqualTo(new Capacity(40_000, Bound.SETTING));
    }

    @Test
    void fitted_settings_give_the_same_capacity() throws Exception {
        MemoryBudget fitted = new MemoryBudget(budget(256).fit(), 256 * MIB, 512 * MIB);

        assertThat(capacity(fitted, MIB, PLAIN_BYTES)).isEqualTo(capacity(budget(256), MIB, PLAIN_BYTES));
    }

    @ParameterizedTest
    @ValueSource(ints = {32, 96, 256, 512, 1024, 8192})
    void defaults_are_reduced_until_the_total_fits(int heapMib) throws Exception {
        MemoryBudget budget = budget(heapMib);
        NamesrvConfig config = budget.fit();
        long others = 3 * config.kvLimits().bytes()
                + 2 * config.get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX)
                + config.get(LimitKeys.OUTBOUND_TOTAL_MAX) / 4
                + MemoryBudget.routeCacheMax(heapMib * MIB);

        for (long tables : List.of(0L, config.routeTableLimits().bytes())) {
            long connections =
                    (long) PLAIN_BYTES * capacity(budget, tables, PLAIN_BYTES).connections();
            assertThat(13 * MIB + others + tables + connections).isLessThan(heapMib * MIB * 9 / 10);
        }
        assertThat(config.get(LimitKeys.BODY_MAX_DECOMPRESSED))
                .isPositive()
                .isLessThan(config.get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX).intValue());
    }

    @Test
    void default_limits_that_depend_on_the_memory_do_not_count_as_changed() throws Exception {
        ConfigFormatter configValues = new ConfigFormatter(budget(512).fit());

        assertThat(configValues.changed()).noneMatch(line -> line.contains("Max="));
        assertThat(configValues.all())
                .filteredOn(setting -> setting.key().equals("routeTablesMax"))
                .singleElement()
                .satisfies(setting -> {
                    assertThat(setting.source()).isEqualTo("default");
                    assertThat(setting.value())
                            .isEqualTo(setting.defaultValue())
                            .isNotEqualTo(17_179_869_184L);
                });
    }

    @Test
    void explicit_limits_are_kept_and_defaults_share_the_rest() throws Exception {
        NamesrvConfig config =
                budget(512, "routeTablesMax=150000000", "connectionsMax=10000").fit();

        assertThat(config.routeTableLimits().bytes()).isEqualTo(150_000_000);
        assertThat(config.get(LimitKeys.CONNECTIONS_MAX)).isEqualTo(10_000);
        assertThat(config.kvLimits().bytes()).isLessThan(64 * MIB);
    }

    @Test
    void explicit_limit_that_does_not_fit_is_rejected() throws Exception {
        MemoryBudget heap = budget(512, "routeTablesMax=900000000", "connectionsMax=10");

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(heap::fit)
                .withMessageStartingWith("routeTablesMax: 900000000 may need ")
                .withMessageEndingWith(", from file " + home.resolve("given.properties") + ":1");
        MemoryBudget direct = budget(4096, "outboundTotalMax=1000000000");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(direct::fit)
                .withMessageStartingWith("outboundTotalMax: 1000000000 may need 954 MiB of direct memory, ");
    }

    @Test
    void disabled_limits_stay_disabled() throws Exception {
        MemoryBudget budget = budget(512, "routeTablesMax=0", "connectionsMax=0");

        assertThat(budget.fit().routeTableLimits().bytes()).isEqualTo(Long.MAX_VALUE);
        assertThat(capacity(budget, 0, PLAIN_BYTES).connections()).isEqualTo(Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listenPort=9876", "connectionsMax=20000"})
    void expensive_connections_get_no_more_memory_than_plain_ones(String setting) throws Exception {
        MemoryBudget budget = budget(256, setting);
        long tables = budget.fit().routeTableLimits().bytes();

        assertThat(capacity(budget, tables, 6 * PLAIN_BYTES))
                .isEqualTo(new Capacity(capacity(budget, tables, PLAIN_BYTES).connections() / 6, Bound.HEAP));
    }

    @Test
    void watches_use_the_memory_of_connections_unless_their_limit_is_set() throws Exception {
        MemoryBudget shared = budget(256);
        MemoryBudget reserved = budget(256, "routeWatchMemoryMax=30000000");

        assertThat(shared.connectionPolicy(() -> 0, () -> 20 * MIB).capacity(PLAIN_BYTES, Integer.MAX_VALUE))
                .isEqualTo(capacity(shared, 20 * MIB, PLAIN_BYTES));
        assertThat(reserved.connectionPolicy(() -> 0, () -> 20 * MIB).capacity(PLAIN_BYTES, Integer.MAX_VALUE))
                .isEqualTo(capacity(reserved, 0, PLAIN_BYTES));
    }

    @ParameterizedTest
    @ValueSource(ints = {64, 1024, 65_536})
    void printed_settings_give_the_same_limits_as_the_defaults(int heapMib) throws Exception {
        String printed = loaded(home).configValues().textWithSources();
        assertThat(loaded(home, printed).warnings())
                .anyMatch(warning -> warning.startsWith("adminToken: the placeholder that mqnamesrv -p prints"));

        assertThat(new ConfigFormatter(budget(heapMib, printed).fit()).text(0))
                .isEqualTo(new ConfigFormatter(budget(heapMib).fit()).text(0));
    }

    @Test
    void explicit_limit_that_equals_its_default_is_kept_if_it_fits() throws Exception {
        assertThat(budget(512, "kvTotalMax=67108864").fit().kvLimits().bytes()).isEqualTo(64 * MIB);
    }
}
