package io.namesrv.embedded.logging;

import org.slf4j.ILoggerFactory;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/** The logging backend of the relocated SLF4J. */
public final class ForwardingLogProvider extends NOP_FallbackServiceProvider {
    @Override
    public ILoggerFactory getLoggerFactory() {
        return ForwardingLogger::of;
    }
}
