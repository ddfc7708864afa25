package io.namesrv.server.observe.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the strict parser for metrics pages. */
class ScrapedPageTest {
    private static final String HISTOGRAM = """
            # HELP h Times
            # TYPE h histogram
            h_bucket{k="a",le="0.5"} 1
            h_bucket{k="a",le="+Inf"} 3
            h_count{k="a"} 3
            h_sum{k="a"} 2.5
            """;

    @Test
    void valid_pages_are_parsed_in_both_formats() {
        String text =
                "# HELP c_total Things, \\\\ and \\n\n# TYPE c_total counter\nc_total{k=\"a\\\"\\\\\\n\"} 1.0E-4\n";
        String open = """
                # TYPE c_seconds counter
                # UNIT c_seconds seconds
                # HELP c_seconds Things
                c_seconds_total 2
                # TYPE b info
                # HELP b Built
                b_info{v="1"} 1
                """;

        MetricFamily counter = ScrapedPage.text(text + HISTOGRAM).family("c_total");
        assertThat(counter.samples().get(0).labels()).containsEntry("k", "a\"\\\n");
        assertThat(ScrapedPage.openMetrics(open + HISTOGRAM + "# EOF\n").families())
                .containsOnlyKeys("c_seconds", "b", "h");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# HELP g Some\n# TYPE g gauge\ng 1",
                "# HELP g Some\n# TYPE g gauge\n\ng 1\n",
                "# HELP g Some\n# TYPE g gauge\n",
                "# TYPE g gauge\ng 1\n",
                "# HELP g Some\ng 1\n",
                "g 1\n",
                "# HELP g So\\me\n# TYPE g gauge\ng 1\n",
                "# HELP g Some\n# TYPE g gauge\n# TYPE g gauge\ng 1\n",
                "# HELP g Some\n# TYPE g thing\ng 1\n",
                "# HELP g Some\n# TYPE g gauge\ng 1\n# HELP g More\n",
                "# HELP g Some\n# TYPE g gauge\ng 1\n# HELP x Other\n# TYPE x gauge\nx 1\n# HELP g Some\n# TYPE g gauge\ng{a=\"\"} 1\n",
                "# HELP g Some\n# TYPE g gauge\ng 1\ng 2\n",
                "# HELP g Some\n# TYPE g gauge\ng{a=\"1\",b=\"2\"} 1\ng{b=\"2\",a=\"1\"} 2\n",
                "# HELP g Some\n# TYPE g gauge\ng{a=\"1\",a=\"2\"} 1\n",
                "# HELP g Some\n# TYPE g gauge\ng{a=\"1\",} 1\n",
                "# HELP g Some\n# TYPE g gauge\ng{a=\"\\t\"} 1\n",
                "# HELP g Some\n# TYPE g gauge\ng{__a=\"1\"} 1\n",
                "# HELP g Some\n# TYPE g gauge\ng{a=\"1} 1\n",
                "# HELP g Some\n# TYPE g gauge\ng 1 1700000000000\n",
                "# HELP g Some\n# TYPE g gauge\ng one\n",
                "# HELP g Some\n# TYPE g gauge\ng_other 1\n",
                "# HELP g Some\n# TYPE g gauge\ng 1\n# EOF\n",
                "# HELP c Some\n# TYPE c counter\nc 1\n",
                "# HELP c_total Some\n# TYPE c_total counter\nc_total -1\n",
                "# HELP c_total Some\n# TYPE c_total counter\nc_total NaN\n",
                "# HELP h Some\n# TYPE h histogram\nh_bucket{le=\"+Inf\"} 1\nh_count 1\n",
                "# HELP h Some\n# TYPE h histogram\nh_bucket{le=\"+Inf\"} 1\nh_count 2\nh_sum 1\n",
                "# HELP h Some\n# TYPE h histogram\nh_bucket{le=\"1\"} 1\nh_count 1\nh_sum 1\n",
                "# HELP h Some\n# TYPE h histogram\nh_bucket{le=\"1\"} 2\nh_bucket{le=\"+Inf\"} 1\nh_count 1\nh_sum 1\n",
                "# HELP h Some\n# TYPE h histogram\nh_bucket{le=\"2\"} 1\nh_bucket{le=\"1\"} 1\nh_bucket{le=\"+Inf\"} 1\nh_count 1\nh_sum 1\n",
                "# HELP h Some\n# TYPE h histogram\nh_bucket 1\nh_count 1\nh_sum 1\n",
                "# HELP h Some\n# TYPE h histogram\nh_bucket{le=\"+Inf\"} 1\nh_count 1\nh_sum 1\n# HELP h_sum Some\n# TYPE h_sum gauge\nh_sum{a=\"1\"} 1\n"
            })
    void invalid_text_pages_are_rejected(String page) {
        assertThatIllegalArgumentException().isThrownBy(() -> ScrapedPage.text(page));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# TYPE g gauge\n# HELP g Some\ng 1\n",
                "# TYPE g gauge\n# HELP g Some\ng 1\n# EOF",
                "# TYPE g gauge\n# HELP g Some\ng 1\n# EOF\ng 2\n# EOF\n",
                "# TYPE g gauge\n# HELP g So\"me\ng 1\n# EOF\n",
                "# TYPE g_bytes gauge\n# UNIT g_bytes seconds\n# HELP g_bytes Some\ng_bytes 1\n# EOF\n",
                "# TYPE c_total counter\n# HELP c_total Some\nc_total 1\n# EOF\n",
                "# TYPE c counter\n# HELP c Some\nc 1\n# EOF\n",
                "# TYPE b_info info\n# HELP b_info Some\nb_info 1\n# EOF\n",
                "# TYPE b info\n# HELP b Some\nb_info 2\n# EOF\n"
            })
    void invalid_openmetrics_pages_are_rejected(String page) {
        assertThatIllegalArgumentException().isThrownBy(() -> ScrapedPage.openMetrics(page));
    }
}
