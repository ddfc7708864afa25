package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.observe.doctor.CommonCause.Location;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommonCauseTest {
    /** Three zones with ten machines of four brokers each. Each machine has a broker of each cluster. */
    private static final List<Location> ALL = IntStream.range(0, 120)
            .mapToObj(i -> new Location("b" + i, "m" + i / 4 + ":" + (1000 + i), "z" + i / 40, "c" + i % 4))
            .toList();

    private static Optional<String> causeOf(IntPredicate fails) {
        List<Location> affected =
                IntStream.range(0, ALL.size()).filter(fails).mapToObj(ALL::get).toList();
        return CommonCause.find(affected, ALL).map(cause -> cause.places().text());
    }

    @Test
    void smallest_places_that_contain_the_outage_are_named() {
        assertThat(causeOf(i -> i < 4)).contains("machine m0");
        assertThat(causeOf(i -> i < 8)).contains("machine m0 and machine m1");
        assertThat(causeOf(i -> i < 40)).contains("zone z0");
        assertThat(causeOf(i -> i < 80)).contains("zone z0 and zone z1");
        assertThat(causeOf(i -> i % 4 == 1)).contains("cluster c1");
    }

    @Test
    void survivor_and_unrelated_loss_do_not_hide_the_zone() {
        assertThat(causeOf(i -> i < 39 || i == 100)).contains("zone z0");
    }

    @Test
    void part_of_a_zone_is_named_only_if_chance_is_implausible() {
        assertThat(causeOf(i -> i < 20)).contains("zone z0");
        assertThat(causeOf(i -> i < 25 && i % 5 == 0)).isEmpty();
    }

    @Test
    void outage_everywhere_has_no_place() {
        assertThat(causeOf(i -> true)).isEmpty();
        assertThat(causeOf(i -> i < 40 || i % 3 != 0)).isEmpty();
    }

    @Test
    void brokers_without_a_zone_do_not_share_one() {
        List<Location> affected = List.of(new Location("x", "x:1", "", "c0"), new Location("y", "y:1", "", "c1"));

        assertThat(CommonCause.find(
                        affected, Stream.concat(affected.stream(), ALL.stream()).toList()))
                .isEmpty();
    }

    @Test
    void place_with_only_one_group_is_no_common_cause() {
        List<Location> affected = Stream.of("x", "y")
                .flatMap(name -> Stream.of(1, 2).map(port -> new Location(name, name + ":" + port, "", name)))
                .toList();

        assertThat(CommonCause.find(
                        affected, Stream.concat(affected.stream(), ALL.stream()).toList()))
                .isEmpty();
    }

    @Test
    void only_machine_is_found() {
        assertThat(CommonCause.onlyMachine(ALL.subList(0, 4), ALL.subList(0, 4)))
                .map(CommonCause::names)
                .contains(List.of("m0"));
        assertThat(CommonCause.onlyMachine(ALL, ALL)).isEmpty();
    }

    @Test
    void spellings_of_a_zone_are_one_place() {
        List<Location> affected =
                List.of(new Location("x", "x:1", "west", "c0"), new Location("y", "y:1", "West", "c1"));

        assertThat(CommonCause.find(
                        affected, Stream.concat(affected.stream(), ALL.stream()).toList()))
                .contains(new CommonCause(CommonCause.Scope.ZONE, List.of("west"), 2, 2));
    }
}
