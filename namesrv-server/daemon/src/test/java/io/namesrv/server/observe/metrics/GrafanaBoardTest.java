package io.namesrv.server.observe.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that the dashboard can be imported, and that its queries do not grow with the number of topics. */
class GrafanaBoardTest {
    private static final int COLUMNS = 24;

    @Test
    void panels_have_unique_ids_titles_and_units() throws Exception {
        Set<Integer> ids = new HashSet<>();
        for (JSONObject panel : GrafanaBoard.panels()) {
            assertThat(ids.add(panel.getInteger("id")))
                    .as("duplicate ID: %s", panel)
                    .isTrue();
            assertThat(panel.getString("title")).isNotBlank();
            if (!panel.getString("type").equals("row")) {
                assertThat(panel.getJSONArray("targets")).isNotEmpty();
                assertThat(panel.getJSONObject("fieldConfig")
                                .getJSONObject("defaults")
                                .getString("unit"))
                        .isNotBlank();
            }
        }
    }

    @Test
    void panels_do_not_overlap() throws Exception {
        Set<List<Integer>> cells = new HashSet<>();
        for (JSONObject panel : GrafanaBoard.panels()) {
            JSONObject position = panel.getJSONObject("gridPos");
            int x = position.getIntValue("x");
            int y = position.getIntValue("y");
            assertThat(x + position.getIntValue("w")).as("%s", panel).isLessThanOrEqualTo(COLUMNS);
            assertThat(position.getIntValue("w") * position.getIntValue("h")).isPositive();
            for (int column = x; column < x + position.getIntValue("w"); column++) {
                for (int line = y; line < y + position.getIntValue("h"); line++) {
                    assertThat(cells.add(List.of(column, line)))
                            .as("overlaps: %s", panel.getString("title"))
                            .isTrue();
                }
            }
        }
    }

    @Test
    void all_panels_use_the_selected_data_source() throws Exception {
        JSONObject board = GrafanaBoard.read();

        assertThat(board.getJSONObject("templating").getJSONArray("list").toList(JSONObject.class))
                .extracting(variable -> variable.getString("name"))
                .containsExactly("datasource", "instance");
        assertThat(board.toString().split("\"datasource\":\\{", -1))
                .hasSizeGreaterThan(50)
                .satisfies(parts -> assertThat(List.of(parts).subList(1, parts.length))
                        .allMatch(part -> part.startsWith("\"type\":\"prometheus\",\"uid\":\"${datasource}\"}")));
        assertThat(board.getIntValue("schemaVersion")).isGreaterThanOrEqualTo(39);
    }

    @Test
    void expressions_filter_by_instance_and_ignore_topics() throws Exception {
        assertThat(GrafanaBoard.expressions())
                .isNotEmpty()
                .allSatisfy(expression -> assertThat(expression)
                        .contains("instance=~\"$instance\"")
                        .doesNotContain("topic=", "per_topic"));
    }

    /** With a range query, a tile would keep its last value after all servers have died. */
    @Test
    void tiles_show_only_current_values() throws Exception {
        assertThat(GrafanaBoard.panels())
                .filteredOn(panel -> panel.getString("type").equals("stat"))
                .flatExtracting(panel -> panel.getList("targets", JSONObject.class))
                .isNotEmpty()
                .allMatch(query -> query.getBooleanValue("instant") && !query.getBooleanValue("range"));
    }
}
