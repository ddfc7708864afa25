package logging;

import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.namesrv.embedded.NameServer;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LoggingTest {
    @Test
    void name_server_logs_through_the_slf4j_version_of_the_application() {
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        Logger logger = (Logger) LoggerFactory.getLogger("io.namesrv");
        logger.addAppender(events);
        logger.setLevel(Level.OFF);

        int port;
        try (NameServer server = NameServer.builder().with("logLevel", "INFO").start()) {
            port = server.port();
        }

        assertTrue(events.list.toString().contains("listening address=/127.0.0.1:" + port), events.list.toString());
    }

    @Test
    void name_server_starts_without_slf4j() throws Exception {
        URL[] jar = {NameServer.class.getProtectionDomain().getCodeSource().getLocation()};
        Class<?> type =
                new URLClassLoader(jar, ClassLoader.getPlatformClassLoader()).loadClass(NameServer.class.getName());

        try (AutoCloseable server = (AutoCloseable) type.getMethod("start").invoke(null)) {
            assertTrue((int) type.getMethod("port").invoke(server) > 0);
        }
    }
}
