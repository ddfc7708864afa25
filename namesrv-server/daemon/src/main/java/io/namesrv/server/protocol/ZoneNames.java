package io.namesrv.server.protocol;

import io.namesrv.remoting.UserText;
import java.util.Comparator;

/** The rules for the names of zones. */
public final class ZoneNames {
    /** Treats all spellings of a zone as equal. Routes ignore the case, and operators cannot see blanks at the ends. */
    public static final Comparator<String> ORDER = Comparator.comparing(UserText::strip, String.CASE_INSENSITIVE_ORDER);

    private ZoneNames() {}

    public static boolean isSame(String first, String second) {
        return ORDER.compare(first, second) == 0;
    }

    /**
     * Returns the zone that a broker or client states, without the line end or tab that a file of variables has added.
     * Other names stay unchanged, as in the routes of Apache's server.
     */
    public static String read(String stated) {
        long controls = countControls(stated);
        return controls > 0 && countControls(UserText.strip(stated)) < controls ? UserText.strip(stated) : stated;
    }

    private static long countControls(String text) {
        return text.chars().filter(Character::isISOControl).count();
    }
}
