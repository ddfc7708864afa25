package io.namesrv.server.cluster.impact;

import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.Map;

/** A sample of names without further data. */
public final class NameSample extends Sample<String> {
    /**
     * A list of names that can be truncated.
     *
     * @param total the number of all names
     * @param items the first names in alphabetical order
     */
    public record Names(long total, List<String> items) {
        /** Returns the fields of the JSON form. */
        public Map<String, Object> toJson() {
            return JSONObject.of("total", total, "items", items);
        }
    }

    public NameSample(int limit) {
        super(limit);
    }

    public void add(String name) {
        add(name, name);
    }

    public synchronized Names names() {
        return new Names(total(), List.copyOf(first().keySet()));
    }
}
