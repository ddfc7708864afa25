package io.namesrv.system.browser;

import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.process.ShellQuoting;
import io.namesrv.server.protocol.NameEscapes;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.LargeCluster;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.SloppyFile;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Broker and topic names with markup, control characters and special words. Peers can choose any name. */
@Tag("browser")
class HostileNamesBrowserTest {
    private static final int PORT = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", PORT);

    @RegisterExtension
    final Browser browser = new Browser(PORT);

    /** A name, and the text that the console shows for it. */
    record Name(String name, String shown) {
        Name(String name) {
            this(name, name);
        }
    }

    static Name[] names() {
        return new Name[] {
            new Name("<script>alert(1)</script>"),
            new Name("<img src=x onerror=alert(1)>"),
            new Name("x".repeat(255)),
            new Name("موضوع الطلبات"),
            new Name("pay\u202Egnp.exe", "pay\\u202egnp.exe"),
            new Name("🐇 and 👨‍👩‍👧"),
            new Name("../../config?all=yes#%2e%2e"),
            new Name("constructor"),
            new Name("__proto__"),
            new Name("' onclick='alert(1)")
        };
    }

    @ParameterizedTest
    @MethodSource("names")
    void name_is_shown_as_text_and_its_link_works(Name name) throws Exception {
        daemon.register(
                master().cluster(name.name()).name(name.name()).topics(new Topic("plain"), new Topic(name.name())));

        browser.open("");
        browser.awaitHeading(name.shown() + " is alive");
        assertThat(browser.text(".cluster h2")).contains(name.shown());
        assertNoOverflow();
        browser.click(".group h3 a");
        browser.awaitHeading(name.shown());
        browser.awaitText("Recent events", "plain");
        assertNoOverflow();

        browser.open("#/topics?kind=system"); // the topic is named like its cluster
        browser.awaitText(name.shown());
        browser.click("tbody a");
        browser.awaitHeading(name.shown());
        browser.awaitText("Client response", "Code 0");
        assertNoOverflow();
        browser.open("#/connections?q=" + URLEncoder.encode(name.name(), StandardCharsets.UTF_8));
        browser.awaitText("All connections 1", name.shown() + "/0");
        browser.open("#/events?q=" + URLEncoder.encode(name.name(), StandardCharsets.UTF_8));
        browser.awaitText("broker registered", name.shown());
        assertNoOverflow();

        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", name.name()));
        browser.open("");
        browser.awaitText("its only group " + name.shown() + " is drained.", "Drained groups");
        assertNoOverflow();

        assertThat(browser.script("return document.querySelectorAll('script, img, iframe').length"))
                .as("elements, of which one is the script of the page")
                .isEqualTo(1L);
    }

    @ParameterizedTest
    @MethodSource("names")
    void name_is_text_in_the_map_and_in_the_summary_of_an_outage(Name name) throws Exception {
        daemon.register(LargeCluster.brokers(26).toArray(TestBroker[]::new));
        try (DaemonConnection failing = daemon.connect()) {
            for (TestBroker member : List.of(master().name(name.name()), TestBroker.numbered(2))) {
                TestDaemon.register(failing, member.cluster(name.name()).with("__ZONE_NAME", name.name()));
            }
        }
        daemon.awaitGroupRemoved(name.name());

        browser.open("");
        browser.awaitText("The failures point to zone " + name.shown(), "Zone " + name.shown());
        assertNoOverflow();

        browser.click(".zone:has(.error) h3 a");
        browser.awaitHeading("Brokers");
        assertThat(browser.text("td:first-child a").lines()).containsExactlyInAnyOrder(name.shown(), "b2");
        assertNoOverflow();
    }

    @ParameterizedTest
    @EnumSource
    void group_from_a_sloppy_file_can_be_selected_and_dismissed(SloppyFile file) throws Exception {
        TestBroker broker = master().cluster("").name(file.read("b1"));
        daemon.register(broker, TestBroker.numbered(2));
        browser.open("#/brokers?q=b1");
        browser.awaitText(TestBroker.ADDR);

        browser.click("td:first-child a");
        browser.awaitText("Recent events", "Search topics");
        assertNoOverflow();
        browser.click("a[href*='topics?broker']");
        browser.awaitText("t1", "t2", "read/write");
        assertThat(browser.text("tbody")).doesNotContain("t2a");

        daemon.request(broker.unregister());
        browser.open("#/checks");
        browser.awaitText("mqnamesrv dismiss");
        String command = (String)
                browser.script(
                        "return [...document.querySelectorAll('.copy code')].map(code => code.innerText).find(text => text.includes('dismiss'))");
        assertThat(command)
                .isEqualToIgnoringCase(
                        "mqnamesrv dismiss " + ShellQuoting.quote(NameEscapes.escape(broker.name() + "/0")));
    }

    private void assertNoOverflow() {
        assertThat(browser.horizontalOverflow()).isZero();
    }

    @Test
    void event_with_a_line_separator_in_a_name_is_not_dropped() throws Exception {
        browser.open("#/events");
        browser.awaitText("daemon started");

        daemon.register(master().name("line\u2028separator"));

        browser.awaitText("broker registered");
    }
}
