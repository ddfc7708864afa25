package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.config.CheckName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The entries of {@code checksSilenced} for one run of one check. Records which of them match an object. */
public final class SilencedFindings {
    /** The entries without an asterisk, by object. */
    private final Map<String, String> names = new HashMap<>();

    /** The texts before, between and after the asterisks of each other entry. */
    private final Map<String, String[]> patterns = new HashMap<>();

    private final Set<String> unused = new LinkedHashSet<>();

    public SilencedFindings(CheckName check, List<String> entries) {
        for (String entry : entries) {
            String[] parts = entry.split(":", 2);
            if (!parts[0].equals(check.label())) {
                continue;
            }
            unused.add(entry);
            String object = parts.length == 1 ? "*" : parts[1];
            if (object.contains("*")) {
                patterns.put(entry, object.split("\\*", -1));
            } else {
                names.put(object, entry);
            }
        }
    }

    public boolean isEmpty() {
        return names.isEmpty() && patterns.isEmpty();
    }

    /** Marks the entries that match an object as used, and returns whether there are any. */
    public boolean apply(String object) {
        String entry = names.get(object);
        boolean matched = entry != null;
        if (matched) {
            unused.remove(entry);
        }
        for (Map.Entry<String, String[]> pattern : patterns.entrySet()) {
            if (matches(pattern.getValue(), object)) {
                unused.remove(pattern.getKey());
                matched = true;
            }
        }
        return matched;
    }

    List<String> unused() {
        return List.copyOf(unused);
    }

    /** A regular expression would need exponential time for an entry with many asterisks. */
    private static boolean matches(String[] parts, String object) {
        if (!object.startsWith(parts[0])) {
            return false;
        }
        int position = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int index = object.indexOf(parts[i], position);
            if (index < 0) {
                return false;
            }
            position = index + parts[i].length();
        }
        String last = parts[parts.length - 1];
        return object.length() - position >= last.length() && object.endsWith(last);
    }
}
