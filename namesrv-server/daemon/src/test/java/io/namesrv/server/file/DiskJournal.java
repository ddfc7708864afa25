package io.namesrv.server.file;

import io.namesrv.server.file.FaultyFileSystem.Operation;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the syncs and renames of a {@link FaultyFileSystem}. Their order decides what survives a power failure. */
public final class DiskJournal implements FaultyFileSystem.Fault {
    private final List<String> steps = new CopyOnWriteArrayList<>();

    @Override
    public void before(Operation operation, Path target) {
        if (Set.of(Operation.SYNC, Operation.SYNC_DIRECTORY, Operation.MOVE).contains(operation)) {
            steps.add(operation + " " + target.getFileName());
        }
    }

    /** Returns the steps in their order, such as {@code SYNC name}. A rename has the name of its target. */
    public List<String> steps() {
        return List.copyOf(steps);
    }
}
