package io.namesrv.system.peers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes scripts with the names of those in Apache's distribution that operators call. They run the programs of a
 * release and stop only processes that they started.
 */
public final class ApacheScripts {

    private ApacheScripts() {}

    /**
     * Writes the scripts to {@code distribution/bin}. The programs use the directory {@code home} as the user's home.
     */
    public static void write(Path distribution, ApachePeers programs, String home) throws IOException {
        Path bin = Files.createDirectories(distribution.resolve("bin"));
        writeStartScript(bin, "namesrv", programs, home, "org.apache.rocketmq.namesrv.NamesrvStartup");
        writeStartScript(bin, "controller", programs, home, "org.apache.rocketmq.controller.ControllerStartup");
        writeStartScript(bin, "admin", programs, home, ApachePeers.MQADMIN);
        String shutdown = """
                #!/bin/sh
                kill "$(cat "%s/$1.pid")"
                """.formatted(bin);
        Files.writeString(bin.resolve("mqshutdown"), shutdown, StandardCharsets.UTF_8);
    }

    private static void writeStartScript(Path bin, String name, ApachePeers programs, String home, String mainClass)
            throws IOException {
        String command = String.join(
                " ", programs.withJvmOptions("$JAVA_OPT").command(programs.createHome(home), "-Xmx256m", mainClass));
        String script = """
                #!/bin/sh
                echo $$ >"%s"
                exec %s "$@"
                """.formatted(bin.resolve(name + ".pid"), command);
        Files.writeString(bin.resolve("mq" + name), script, StandardCharsets.UTF_8);
    }
}
