package org.apache.rocketmq.namesrv;

import io.namesrv.server.logging.LogbackFile;

/** Starts namesrv for scripts and charts that call {@code java} with Apache's main class instead of {@code mqnamesrv}. */
public final class NamesrvStartup {
    private NamesrvStartup() {}

    public static void main(String[] args) {
        LogbackFile.selectDefault(System.getenv());
        io.namesrv.server.NamesrvStartup.main(args);
    }
}
