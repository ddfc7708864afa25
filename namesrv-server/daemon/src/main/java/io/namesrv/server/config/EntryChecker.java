package io.namesrv.server.config;

import io.namesrv.server.config.PropertiesEditor.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds mistakes in the lines of a properties file: unknown and repeated keys, lost backslashes, and stray text. */
final class EntryChecker {
    private static final String XML_COMMENT = "<!--";
    private static final String XML_COMMENT_END = "-->";

    private final ConfigSource file;
    private final ConfigProblems problems;
    private final Map<String, Entry> previous = new HashMap<>();

    EntryChecker(ConfigSource file, ConfigProblems problems) {
        this.file = file;
        this.problems = problems;
    }

    void check(List<Entry> entries) {
        Restrictions.checkLayout(entries, ConfigKeys::find, file, problems);
        List<Entry> text = new ArrayList<>();
        boolean inXmlComment = false;
        for (Entry entry : entries) {
            inXmlComment |= entry.key().startsWith(XML_COMMENT);
            Optional<ConfigKey<?>> key = ConfigKeys.find(entry.key());
            if (key.isPresent()) {
                check(key.get(), entry);
            } else if (isText(entry, inXmlComment)) {
                text.add(entry);
            } else if (!UnknownKeys.isForeignKey(entry.key())) {
                UnknownKeys.report(entry, file, problems);
            }
            inXmlComment &= !entry.line().contains(XML_COMMENT_END);
        }
        if (!text.isEmpty()) {
            problems.warning("text that is not a setting, in " + text.size()
                    + " lines (expected: KEY=VALUE, or # before a comment), from "
                    + file.atLine(text.get(0).lineNumber()).location());
        }
    }

    /** Checks an entry with a known key. */
    void check(ConfigKey<?> key, Entry entry) {
        checkRepetition(Optional.ofNullable(previous.put(entry.key(), entry)), entry);
        checkBackslashes(key, entry);
        checkComments(key, entry);
        if (key.equals(ConfigKeys.ADMIN_TOKEN) && entry.value().equals(ConfigKey.SECRET_PLACEHOLDER)) {
            problems.warning(
                    key.name()
                            + ": the placeholder that mqnamesrv -p prints counts as empty; replace it or remove the line",
                    file.atLine(entry.lineNumber()));
        }
    }

    /** Warns of a comment that may hide a value. */
    private void checkComments(ConfigKey<?> key, Entry entry) {
        List<String> lines = entry.naturalLines();
        boolean hidesLines = lines.subList(0, lines.size() - 1).stream().anyMatch(ValueText::containsComment);
        if (hidesLines && !Restrictions.isReadByLine(key)) {
            problems.warning(key.name() + ": everything after the start of the comment is ignored; put the comment on a"
                    + " line before the setting, from "
                    + file.atLine(entry.lineNumber()).location());
        }
    }

    private static boolean isText(Entry entry, boolean inXmlComment) {
        boolean hasSeparator = entry.line().matches("(?s).*[=:\uFF1D\uFF1A].*");
        // A blank also separates a key from its value, as in "clientAllowList 10.0.0.0/8".
        boolean isRestriction = entry.key().matches("[a-z]+[A-Z]\\w*") && UnknownKeys.isRestriction(entry.key());
        return (inXmlComment || !(hasSeparator || isRestriction)) && !UnknownKeys.isMisspelt(entry.key());
    }

    private void checkRepetition(Optional<Entry> previous, Entry entry) {
        previous.ifPresent(first -> problems.warning(entry.key() + ": set on line " + first.lineNumber()
                + " and again on line " + entry.lineNumber()
                + ", which replaces the first value; remove one of them, from "
                + file.atLine(entry.lineNumber()).location()));
    }

    private void checkBackslashes(ConfigKey<?> key, Entry entry) {
        String from = ", from " + file.atLine(entry.lineNumber()).location();
        for (String name : entry.continuedKeys()) {
            if (ConfigKeys.find(name).or(() -> TlsKeys.find(name)).isPresent()) {
                problems.error(key.name() + ": the backslash at the end of the line makes " + name
                        + " a part of this value; remove it, or " + PropertiesEditor.WRITE_BACKSLASH_TWICE + from);
                return;
            }
        }
        if (entry.hasSingleBackslash()) {
            String message =
                    key.name() + ": a single backslash is lost; " + PropertiesEditor.WRITE_BACKSLASH_TWICE + from;
            if (key.type().isPath()) {
                problems.error(message);
            } else {
                problems.warning(message);
            }
        }
    }
}
