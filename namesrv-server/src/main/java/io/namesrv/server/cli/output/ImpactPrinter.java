package io.namesrv.server.cli.output;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.Plurals;
import java.util.ArrayList;
import java.util.List;

/** Converts the JSON form of an impact to text. */
public final class ImpactPrinter {
    private record Section(String field, String noun, String loss) {}

    private static final List<Section> SECTIONS = List.of(
            new Section("unwritable", "topic", "would have no writable queue"),
            new Section("unreadable", "topic", "would have no readable queue"),
            new Section("reduced", "topic", "would lose more than half of the queues"),
            new Section("orderConfs", "order configuration", "would name a stopped broker"),
            new Section("masterless", "broker group", "would have no master"));

    private ImpactPrinter() {}

    public static List<StyledText> lines(String heading, JSONObject impact) {
        List<StyledText> lines = new ArrayList<>();
        lines.add(new StyledText(heading, AnsiStyle.HEADING));
        for (Section section : SECTIONS) {
            JSONObject names = JsonFields.object(impact, section.field());
            JSONArray items = JsonFields.array(names, "items");
            long total = JsonFields.number(names, "total");
            if (total > 0) {
                lines.add(new StyledText(
                        "  " + Plurals.count(total, section.noun()) + " " + section.loss(), AnsiStyle.BAD));
            }
            items.forEach(name -> lines.add(StyledText.of("    " + name)));
            if (total > items.size()) {
                lines.add(new StyledText("    and " + (total - items.size()) + " more", AnsiStyle.FAINT));
            }
        }
        if (!JsonFields.flag(impact, "loss")) {
            lines.add(new StyledText("  every topic would keep at least half of its queues", AnsiStyle.GOOD));
        }
        return lines;
    }
}
