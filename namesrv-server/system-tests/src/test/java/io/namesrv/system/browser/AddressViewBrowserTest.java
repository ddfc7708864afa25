package io.namesrv.system.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

@Tag("browser")
class AddressViewBrowserTest {
    private static final int PORT = FreePorts.forServer();
    private static final String VIEWS = "views: [{name: far, networks: 192.0.2.0/24, brokers: {b1: 'far:1'}}]";

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    @Test
    void topic_page_shows_the_route_for_a_view_or_a_client(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("views.yml"), VIEWS);
        daemon.with("addressViewsFile", file).restart();
        daemon.register(TestBroker.master());
        browser.open("#/topic/t1");
        browser.awaitText("no address view applies");

        browser.click(".toggle button:last-child");
        browser.awaitText("address view far applies");
        assertThat(browser.text("table")).contains("far:1");

        browser.expectError("400");
        browser.click("input[name=client]");
        browser.press("192.0.2", Keys.ENTER);
        browser.awaitHeading("Request rejected");
        browser.awaitText("client: expected an IP address");
        browser.press(".7", Keys.ENTER);
        browser.awaitText("becomes far:1");

        Files.writeString(file, VIEWS.replace("far:1", "far:2"));
        browser.awaitText("becomes far:2");
    }
}
