package io.namesrv.server.logging;

import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.status.Status;
import io.namesrv.server.file.FileOperations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A rolling log file that is opened again after logrotate or an editor has moved, replaced or deleted it. */
public final class ReopeningFileAppender<E> extends RollingFileAppender<E> {

    /** The identity of the open file; empty on systems without file keys, where an open file cannot be moved. */
    private Optional<Object> opened = Optional.empty();

    private volatile boolean optional;

    /** Sets whether the configuration is valid even if the file cannot be written, as on a read-only file system. */
    public void setOptional(boolean optional) {
        this.optional = optional;
    }

    @Override
    public void addStatus(Status status) {
        if (!optional) {
            super.addStatus(status);
        }
    }

    @Override
    public void openFile(String name) throws IOException {
        super.openFile(name);
        opened = FileOperations.identityOf(Path.of(name));
    }

    @Override
    protected synchronized void subAppend(E event) {
        if (opened.isPresent() && !opened.equals(FileOperations.identityOf(Path.of(getFile())))) {
            try {
                openFile(getFile());
            } catch (IOException e) {
                addError("cannot open " + getFile() + " again", e); // the previous file stays in use
            }
        }
        super.subAppend(event);
    }
}
