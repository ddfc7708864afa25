package io.namesrv.core.route;

import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChangeBatch;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the changes that have not been written to the snapshot yet, in order. The log is bounded: if it overflows,
 * it drops all changes, and the reader has to read the whole tables instead.
 */
final class RouteChangeLog {
    private final int rowsMax;
    private List<RouteChange> changes = new ArrayList<>();
    private int size;
    private boolean lost;

    /**
     * @param rowsMax the maximum number of changed rows that the log can hold; 0 disables the log
     */
    RouteChangeLog(int rowsMax) {
        this.rowsMax = rowsMax;
    }

    void add(RouteChange change) {
        if (rowsMax == 0 || lost) {
            return;
        }
        size += change.rowCount();
        if (size > rowsMax) {
            lost = true;
            changes = new ArrayList<>();
        } else {
            changes.add(change);
        }
    }

    /** Returns the number of changed rows since the last {@link #drain}. */
    int size() {
        return size;
    }

    /** Returns the collected changes and clears the log. */
    RouteChangeBatch drain() {
        RouteChangeBatch drained = new RouteChangeBatch(List.copyOf(changes), lost);
        changes = new ArrayList<>();
        size = 0;
        lost = false;
        return drained;
    }
}
