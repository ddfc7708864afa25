package io.namesrv.core.route;

/**
 * How much of a broker's topic table a registration contains. The request does not say so.
 *
 * <p>A broker registers its whole table periodically, and lists of changed topics in between. With
 * {@code enableSplitRegistration}, it sends the table in parts of {@code splitRegistrationSize} topics, followed by the
 * smaller rest, which can be empty. <b>Each part has a new data version.</b> The topics come in the order of the broker's
 * hash table, which changes whenever that table doubles.
 *
 * <p>The main evidence is the <i>built-in topics</i>, which every broker creates at its start. A list has none of them, a
 * whole table has all, and each of them is in exactly one part. One part can happen to have them all.
 *
 * @param waitMillis the time after which the omissions count as confirmed if the master sends nothing more; 0 for never
 */
record RegistrationScope(Kind kind, long waitMillis) {

    enum Kind {
        WHOLE_TABLE,
        /** The whole table, or a part that has all built-in topics. */
        UNDECIDED,
        PART,
        /** A list of changed topics, or a last part that looks like one. */
        CHANGED_TOPICS
    }

    /** How the sender relates to the previous broker with its ID. */
    enum Sender {
        /** The same broker on the same connection, with the same data version. */
        UNCHANGED,
        /** The same broker on the same connection, with the next data version. */
        CHANGED,
        /** The same, but with a gap in the data versions, so a part may be missing. */
        VERSION_SKIPPED,
        /** A new broker, or one whose earlier registrations this server may have missed. */
        RETURNED,
        /** A restored broker whose data version has decreased, so it has restarted and may have lost its store. */
        NEW_STORE;

        boolean hasReturned() {
            return this == RETURNED || this == NEW_STORE;
        }
    }

    /**
     * What the earlier registrations of a group's master have shown.
     *
     * @param size the number of topics in its largest part if it splits its table, and otherwise in its latest table
     * @param previousSize the number of topics in its previous registration of any kind
     */
    record Shown(boolean splits, int size, int previousSize) {
        static final Shown NOTHING = new Shown(false, 0, 0);

        /** A master that returns can have another table, but normally has the same settings. */
        Shown to(Sender sender) {
            return sender.hasReturned() && !splits ? NOTHING : this;
        }

        Shown after(Kind kind, TableOverlap table) {
            return switch (kind) {
                case CHANGED_TOPICS -> new Shown(splits, size, table.size());
                case PART -> new Shown(true, Math.max(size, table.size()), table.size());
                case WHOLE_TABLE, UNDECIDED -> new Shown(false, table.size(), table.size());
            };
        }
    }

    /** The default of {@code splitRegistrationSize}. */
    private static final int DEFAULT_PART_TOPICS = 800;

    /** Smaller parts are unusual. A broker with a new store has about 15 topics. */
    static final int USUAL_PART_TOPICS_MIN = 100;

    /** A master that returns sends its parts within this time, unless another name server hangs. */
    static final long NEXT_PART_MILLIS = 3_000;

    /** Longer than the usual period of registrations, and than the 24 seconds by which a hung name server delays a part. */
    static final long USUAL_PERIOD_MILLIS = 35_000;

    /** Longer than any period of registrations, which brokers limit to 60 seconds. */
    static final long LONGEST_PERIOD_MILLIS = 65_000;

    private static final RegistrationScope PART = new RegistrationScope(Kind.PART, 0);
    private static final RegistrationScope CHANGED_TOPICS = new RegistrationScope(Kind.CHANGED_TOPICS, 0);

    /** Classifies a registration. The first row that applies decides. */
    static RegistrationScope of(TableOverlap table, Sender sender, Shown shown) {
        boolean returned = sender.hasReturned();
        boolean smallReturn = returned && table.size() < USUAL_PART_TOPICS_MIN;
        boolean sizeOfFullPart =
                table.size() == DEFAULT_PART_TOPICS || (shown.splits() && table.size() == shown.size());
        boolean smallerThanShown = table.size() < shown.size();
        boolean repeatsTable = sender == Sender.UNCHANGED && !smallerThanShown;
        boolean hasNoEvidence = table.builtInTopics() == 0 && !table.omitsBuiltInTopic();
        boolean mayFollowFullPart = sender != Sender.CHANGED || table.size() < shown.previousSize();

        if (hasNoEvidence && returned && table.size() > 1 && !table.coversGroup()) {
            // The group has no built-in topics either, so they prove nothing.
            return undecided(smallReturn ? USUAL_PERIOD_MILLIS : LONGEST_PERIOD_MILLIS);
        } else if (table.builtInTopics() == 0) {
            // A list is smaller than the table, and rarely has a topic for which the server still waits.
            boolean isList = sender == Sender.UNCHANGED || (smallerThanShown && !table.hasAwaitedTopic());
            return isList ? CHANGED_TOPICS : PART;
        } else if (table.omitsBuiltInTopic() && !repeatsTable) {
            return PART;
        } else if (table.coversGroup()) {
            return whole(USUAL_PERIOD_MILLIS);
        } else if (sender == Sender.UNCHANGED) {
            return whole(USUAL_PERIOD_MILLIS); // a part has a new data version
        } else if (!returned && table.repeatsAllRegistered()) {
            return whole(USUAL_PERIOD_MILLIS); // a part omits the topics of the other parts
        } else if (sizeOfFullPart) {
            return PART;
        } else if (smallReturn && sender == Sender.NEW_STORE) {
            return whole(NEXT_PART_MILLIS);
        } else if (smallReturn && table.hasOnlyInternalTopics()) {
            return whole(table.omitsSystemTopic() ? USUAL_PERIOD_MILLIS : NEXT_PART_MILLIS); // an empty store
        } else if (smallerThanShown && shown.splits() && mayFollowFullPart) {
            return PART; // the last one
        } else if (smallerThanShown && !shown.splits()) {
            return whole(USUAL_PERIOD_MILLIS); // a master begins to split only when its table grows
        } else if (smallReturn && !table.omitsSystemTopic()) {
            return undecided(NEXT_PART_MILLIS); // a last part is at most half of a table, so it would omit some
        }
        return undecided(LONGEST_PERIOD_MILLIS);
    }

    private static RegistrationScope whole(long waitMillis) {
        return new RegistrationScope(Kind.WHOLE_TABLE, waitMillis);
    }

    private static RegistrationScope undecided(long waitMillis) {
        return new RegistrationScope(Kind.UNDECIDED, waitMillis);
    }

    /** Returns whether the broker may lack the topics that the registration does not contain. */
    boolean mayBeWhole() {
        return kind == Kind.WHOLE_TABLE || kind == Kind.UNDECIDED;
    }

    /** Returns whether further parts can follow. */
    boolean mayBePart() {
        return kind == Kind.PART || kind == Kind.UNDECIDED;
    }
}
