package io.namesrv.system.peers;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Provides class paths with the jars of one release of Apache RocketMQ and our test clients. */
final class PeerJars {
    private static final Duration FETCH_LIMIT = Duration.ofMinutes(8);

    private static boolean routeWatchCompiled;

    private PeerJars() {}

    /** Returns the class path of a release's brokers, clients and tools, and of our clients compiled against them. */
    static String classPath(String version) throws IOException, InterruptedException {
        return classPath(
                version,
                "brokers",
                "pom.xml",
                List.of(),
                List.of(
                        "AccessClient.java",
                        "OffsetClient.java",
                        "OutageClient.java",
                        "PeerClient.java",
                        "PendingMessagesClient.java",
                        "SplitGroupClient.java",
                        "TrafficClient.java",
                        "WarmMqadmin.java"));
    }

    /**
     * Returns the class path of all programs of a release, also of the name server, controller and proxy.
     */
    static String allProgramsClassPath(String version) throws IOException, InterruptedException {
        String profiles = version.startsWith("4.") ? "-Pfield" : "-Pfield,field-5";
        return classPath(
                version,
                "all",
                "pom.xml",
                List.of(profiles),
                List.of("PeerClient.java", "TrafficClient.java", "WarmMqadmin.java"));
    }

    /** Returns the class path of a release with its broker container. */
    static String containerClassPath(String version) throws IOException, InterruptedException {
        return classPath(
                version,
                "container",
                "pom.xml",
                List.of("-Pcontainer"),
                List.of("PeerClient.java", "TrafficClient.java", "WarmMqadmin.java"));
    }

    /** Returns the class path of a release with the client that configures fastjson 1, which 5.5.1 does not have. */
    static String fastjsonClassPath(String version) throws IOException, InterruptedException {
        return classPath(
                version, "fastjson", "pom.xml", List.of(), List.of("NamingStrategyClient.java", "PeerClient.java"));
    }

    /** Returns the classes of the route watch. Like its jar, the watch is compiled against the newest release. */
    private static synchronized Path routeWatchClasses() throws IOException, InterruptedException {
        if (!routeWatchCompiled) {
            Path sources = BuildPaths.home().resolve("namesrv-server/route-watch/src/main/java/io/namesrv/watch");
            try (Stream<Path> files = Files.list(sources)) {
                compileClients(
                        files.map(Path::toString).toList(),
                        classPath(Clusters.NEWEST),
                        BuildPaths.peerCache().resolve("route-watch"));
            }
            routeWatchCompiled = true;
        }
        return BuildPaths.peerCache().resolve("route-watch");
    }

    /** Returns the class path of a release with the route watch. */
    static synchronized String routeWatchClassPath(String version) throws IOException, InterruptedException {
        String jars = classPath(version) + File.pathSeparator + routeWatchClasses();
        return jars
                + File.pathSeparator
                + compileClients(
                        List.of("WatchClient.java", "FailoverClient.java"),
                        jars,
                        BuildPaths.peerCache().resolve(version).resolve("watch-classes"));
    }

    /** Returns the class path of the gRPC client, which connects to a proxy. */
    static String grpcClassPath() throws IOException, InterruptedException {
        return classPath("grpc", "client", "grpc.xml", List.of(), List.of("GrpcClient.java"));
    }

    /** Returns the class path of the client inside Spring Boot. */
    static String springClassPath() throws IOException, InterruptedException {
        return classPath("spring", "client", "spring.xml", List.of(), List.of("SpringClient.java"));
    }

    /** Returns the class path of a Spring Boot application that contains the bean of {@code docs/java.md}. */
    static String springWatchClassPath(Path directory) throws IOException, InterruptedException {
        String bean = Files.readString(BuildPaths.home().resolve("docs/java.md"))
                .replaceFirst("(?s).*```java\n(@Bean.*?)```.*", "$1");
        String name = "SpringWatchClient.java";
        Path source = Files.writeString(
                directory.resolve(name),
                Files.readString(BuildPaths.peerSources().resolve(name))
                        .replaceFirst("// The test inserts .*", Matcher.quoteReplacement(bean)));
        String jars = springClassPath() + File.pathSeparator + routeWatchClasses();
        return jars
                + File.pathSeparator
                + compileClients(List.of(source.toString()), jars, directory.resolve("classes"));
    }

    /**
     * Returns a class path into the user's Maven repository. Maven downloads missing jars. The method is synchronized,
     * because parallel downloads of the same file would disturb each other.
     */
    private static synchronized String classPath(
            String version, String name, String pomName, List<String> profiles, List<String> clients)
            throws IOException, InterruptedException {
        Path pom = BuildPaths.peerSources().resolve(pomName);
        Path directory = Files.createDirectories(BuildPaths.peerCache().resolve(version));
        Path file = directory.resolve(name + ".classpath");
        if (!isComplete(file, pom)) {
            fetch(version, pom, profiles, directory, file);
        }
        String jars = Files.readString(file, StandardCharsets.UTF_8).strip();
        return jars + File.pathSeparator + compileClients(clients, jars, directory.resolve(name + "-classes"));
    }

    /** Returns whether the class path file is as new as its POM and all its jars exist. */
    private static boolean isComplete(Path file, Path pom) throws IOException {
        return Files.exists(file)
                && Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(pom)) >= 0
                && Pattern.compile(File.pathSeparator, Pattern.LITERAL)
                        .splitAsStream(
                                Files.readString(file, StandardCharsets.UTF_8).strip())
                        .allMatch(jar -> Files.exists(Path.of(jar)));
    }

    private static void fetch(String version, Path pom, List<String> profiles, Path directory, Path file)
            throws IOException, InterruptedException {
        Files.deleteIfExists(file);
        List<String> command = new ArrayList<>(List.of(
                BuildPaths.maven().toString(),
                "-B",
                "-ntp",
                "-Dstyle.color=never",
                "-f",
                pom.toString(),
                "-Drocketmq.version=" + version,
                "-Dmaven.repo.local=" + BuildPaths.mavenRepository(),
                "dependency:build-classpath",
                "-DincludeScope=runtime",
                "-Dmdep.outputFile=" + file));
        command.addAll(profiles);
        // The environment can contain settings for a network proxy.
        try (ChildProcess maven = ChildProcess.start("maven", directory, System.getenv(), command)) {
            if (maven.awaitExit(FETCH_LIMIT) != 0 || !isComplete(file, pom)) {
                throw maven.failure("could not fetch the jars of " + version);
            }
        }
    }

    private static Path compileClients(List<String> clients, String jars, Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IllegalStateException("no compiler in " + BuildPaths.jdk() + "; a JDK is needed");
        }
        Files.createDirectories(classes);
        List<String> options = new ArrayList<>(List.of("-nowarn", "-proc:none", "-cp", jars, "-d", classes.toString()));
        for (String source : clients) {
            options.add(BuildPaths.peerSources().resolve(source).toString());
        }
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        if (compiler.run(null, messages, messages, options.toArray(String[]::new)) != 0) {
            throw new AssertionError("cannot compile the clients\n" + messages.toString(StandardCharsets.UTF_8));
        }
        return classes;
    }
}
