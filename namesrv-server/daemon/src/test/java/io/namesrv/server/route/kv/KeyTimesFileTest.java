package io.namesrv.server.route.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.server.process.ServerClocks;
import io.namesrv.server.route.kv.KeyTimes.QualifiedKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyTimesFileTest {
    private static final QualifiedKey KEY = new QualifiedKey("ORDER_TOPIC_CONFIG", "orders");

    private final FakeMonotonicClock clock = new FakeMonotonicClock();
    private final ServerClocks clocks = ServerClocks.withSystemTime(clock);
    private KVConfigFile settings;
    private KeyTimesFile times;
    private ChangeTime firstChange;

    @BeforeEach
    void saveFirstChange(@TempDir Path directory) throws IOException {
        settings = new KVConfigFile(directory.resolve("kvConfig.json"));
        times = new KeyTimesFile(settings, clocks);
        settings.save(table("b1:4"));
        times.written(Map.of(KEY.namespace(), Set.of(KEY.name())));
        firstChange = ChangeTime.at(clocks.steady().millis());
        clock.advance(1_000);
    }

    private static Map<String, Map<String, String>> table(String value) {
        return Map.of(KEY.namespace(), Map.of(KEY.name(), value));
    }

    private void changeOtherKeys(int count) {
        times.written(Map.of(
                KEY.namespace(),
                IntStream.range(0, count).mapToObj(i -> "t" + i).collect(Collectors.toSet())));
    }

    private ChangeTime timeAfterRestart() {
        return new KeyTimesFile(settings, clocks).current().timeOf(KEY);
    }

    @Test
    void times_of_about_7000_latest_changes_survive_a_restart() {
        changeOtherKeys(7_000);
        assertThat(timeAfterRestart()).isEqualTo(firstChange);

        clock.advance(1_000);
        changeOtherKeys(7_500);
        assertThat(timeAfterRestart())
                .isEqualTo(ChangeTime.notAfter(clocks.steady().millis()));
    }

    @Test
    void saved_value_does_not_get_the_time_of_a_change_that_could_not_be_saved() {
        times.changed(table("b1:4"), table("b1:8"));
        times.written(Map.of(KEY.namespace(), Set.of(KEY.name())));

        assertThat(times.current().timeOf(KEY))
                .isEqualTo(ChangeTime.at(clocks.steady().millis()));
        assertThat(timeAfterRestart()).isEqualTo(firstChange);
    }
}
