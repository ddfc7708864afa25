package io.namesrv.server.admin.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.admin.AdminService;
import io.namesrv.server.observe.layout.Impact;
import org.junit.jupiter.api.Test;

/** Checks the defaults that a response shows only with large tables or after a long wait. */
class OpenApiDefaultsTest {
    @Test
    void defaults_of_the_server_equal_those_of_its_description() {
        assertThat(describedDefault("/api/v1/topics", "limit")).isEqualTo(Pagination.LIMIT_DEFAULT);
        assertThat(describedDefault("/api/v1/impact", "limit")).isEqualTo(Impact.DEFAULT_LIMIT);
        assertThat(describedDefault("/api/v1/topics/{topic}/wait", "timeout")).isEqualTo(TopicEndpoints.WAIT_SECONDS);
    }

    private static int describedDefault(String path, String name) {
        JSONObject operation = JSON.parseObject(AdminService.class.getResource("openapi.json"))
                .getJSONObject("paths")
                .getJSONObject(path)
                .getJSONObject("get");
        return operation.getList("parameters", JSONObject.class).stream()
                .filter(parameter -> name.equals(parameter.get("name")))
                .findFirst()
                .orElseThrow()
                .getJSONObject("schema")
                .getIntValue("default");
    }
}
