package io.namesrv.system.script;

import java.io.IOException;
import java.io.StringReader;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The effects of JVM options on a JVM. The main class prints them, so that a test can start a JVM and read them.
 *
 * @param maxHeap the maximum heap size in MiB
 * @param collectors the names of the garbage collectors, separated by commas
 * @param shown the system property {@code shown}, which tests set to check that options are passed on
 */
record JvmFlags(long maxHeap, String collectors, String shown, String classPath) {
    /** Prints the values of this JVM in the format of a properties file. */
    public static void main(String[] args) {
        System.out.println("maxHeap=" + (Runtime.getRuntime().maxMemory() >> 20));
        System.out.println("collectors="
                + ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .map(GarbageCollectorMXBean::getName)
                        .collect(Collectors.joining(",")));
        System.out.println("shown=" + System.getProperty("shown", ""));
        System.out.println("classPath=" + System.getProperty("java.class.path"));
    }

    /** Parses printed output. Other lines in it are ignored. */
    static JvmFlags read(String printed) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(printed));
        return new JvmFlags(
                Long.parseLong(properties.getProperty("maxHeap")),
                properties.getProperty("collectors"),
                properties.getProperty("shown"),
                properties.getProperty("classPath"));
    }
}
