package io.namesrv.server.cli.output;

/**
 * A column of a {@link Table}. The columns that answer the question of a table must not be optional, because a row that
 * wraps is better than one that misleads.
 *
 * @param rank 1 for the most useful optional column, and 0 for a column that is shown at any width
 */
public record Column(String name, boolean rightAligned, int rank) {
    public static Column left(String name) {
        return new Column(name, false, 0);
    }

    public static Column right(String name) {
        return new Column(name, true, 0);
    }

    /** Returns a copy that a narrow terminal can omit. The ranks in a table must differ. */
    public Column optional(int newRank) {
        return new Column(name, rightAligned, newRank);
    }

    boolean isOptional() {
        return rank > 0;
    }
}
