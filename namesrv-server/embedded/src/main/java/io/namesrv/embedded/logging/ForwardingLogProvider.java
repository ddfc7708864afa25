package io.namesrv.embedded.logging;

import org.slf4j.ILoggerFactory;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/** The logging backend of the relocated SLF4J. */
public final class ForwardingLogProvider extends NOP_FallbackServiceProvider {
    @Override
    public ILoggerFactory getLoggerFactory() {
        // Applications configure the loggers of relocated classes under their original names.
        return name -> ForwardingLogger.of(name.replace(".embedded.shaded.namesrv.", "."));
    }
}
