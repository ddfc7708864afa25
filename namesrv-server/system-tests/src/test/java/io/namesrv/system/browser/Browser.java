package io.namesrv.system.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/**
 * Opens the web console in Chromium. A test fails if the browser logs an unexpected error or sends a request to another server
 * than the one under test.
 *
 * <p>If Chromium is not installed, the tests are skipped, or fail if the environment variable {@code NAMESRV_BROWSER} is {@code
 * required}.
 */
final class Browser implements ExecutionCondition, BeforeEachCallback, AfterEachCallback {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final int TAB_PRESSES_MAX = 200;

    private static final String GO = """
            const [address, done] = arguments, start = performance.now();
            const awaitHeading = () => requestAnimationFrame(() =>
              document.querySelector('h1') ? setTimeout(() => done(performance.now() - start)) : awaitHeading());
            addEventListener('hashchange', awaitHeading, {once: true});
            if (location.hash === address) dispatchEvent(new Event('hashchange'));
            else location.hash = address;
            """;

    /** The browser changes the address at once, but tells the console only in a later task. */
    private static final String TRACK_PAGE_CHANGES = """
            navigation.addEventListener('navigate', event => { window.isChangingPage ||= event.hashChange; });
            addEventListener('hashchange', () => { window.isChangingPage = false; });
            """;

    private final String origin;
    private final List<Map<String, Object>> startScripts = new ArrayList<>();
    private final List<String> expectedErrors = new ArrayList<>();
    private ChromeDriver driver;

    Browser(int port) {
        origin = "http://127.0.0.1:" + port + "/";
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return Chromium.isInstalled() || "required".equals(System.getenv("NAMESRV_BROWSER"))
                ? ConditionEvaluationResult.enabled("Chromium is installed or required")
                : ConditionEvaluationResult.disabled("chromium-headless-shell or chromedriver is not installed");
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        driver = context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(Chromium.class, key -> new Chromium(), Chromium.class)
                .driver();
        expectedErrors.clear();
        size(1280, 900);
        colourScheme("light");
        languages("en-US");
        beforeEachDocument(TRACK_PAGE_CHANGES);
        logs(LogType.BROWSER);
        logs(LogType.PERFORMANCE);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        List<LogEntry> errors = logs(LogType.BROWSER);
        List<String> requestedUrls = logs(LogType.PERFORMANCE).stream()
                .map(entry -> JSON.parseObject(entry.getMessage()).getJSONObject("message"))
                .filter(message -> "Network.requestWillBeSent".equals(message.getString("method")))
                .map(message ->
                        message.getJSONObject("params").getJSONObject("request").getString("url"))
                .filter(url -> !url.startsWith("data:")) // the pictures of Chromium's own error page
                .toList();
        startScripts.forEach(id -> driver.executeCdpCommand("Page.removeScriptToEvaluateOnNewDocument", id));
        startScripts.clear();
        script("try { sessionStorage.clear(); localStorage.clear(); } catch { /* blocked by the test */ }");
        driver.get("about:blank");
        closeOtherTabs();

        assertThat(errors)
                .extracting(LogEntry::getMessage)
                .allMatch(text -> expectedErrors.stream().anyMatch(text::contains));
        assertThat(requestedUrls).isNotEmpty().allMatch(url -> url.startsWith(origin));
    }

    private void closeOtherTabs() {
        String own = driver.getWindowHandle();
        for (String tab : driver.getWindowHandles()) {
            if (!tab.equals(own)) {
                driver.switchTo().window(tab).close();
            }
        }
        driver.switchTo().window(own);
    }

    private List<LogEntry> logs(String type) {
        return driver.manage().logs().get(type).getAll();
    }

    /** Allows browser errors that contain a text. The browser logs an error for each failed request. */
    void expectError(String text) {
        expectedErrors.add(text);
    }

    // ---- user actions

    /** Opens an address such as {@code #/topics} in a new document. */
    void open(String address) {
        driver.get("about:blank");
        driver.get(origin + address);
    }

    /** Opens an address such as {@code #/topics} in the same document, and returns the time until the page is drawn. */
    Duration go(String address) {
        return Duration.ofMillis(((Number) asyncScript(GO, address)).longValue());
    }

    /** Opens the current address in further tabs, which stay in the background. */
    void openBackgroundTabs(int count) {
        for (int i = 0; i < count; i++) {
            driver.executeCdpCommand("Target.createTarget", Map.of("url", driver.getCurrentUrl(), "background", true));
        }
    }

    /** Shows each tab in turn, and runs an action in it. Then returns to the tab that has the scripts of this test. */
    void inEachTab(Runnable action) {
        String own = driver.getWindowHandle();
        try {
            for (String tab : driver.getWindowHandles()) {
                driver.switchTo().window(tab);
                action.run();
            }
        } finally {
            driver.switchTo().window(own);
        }
    }

    /** Runs a script in each new document of this test, before the scripts of the console. */
    void beforeEachDocument(String source) {
        startScripts.add(driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", source)));
    }

    /** Goes back in the history. {@link #open} adds two entries. */
    void back(int pages) {
        for (int i = 0; i < pages; i++) {
            driver.navigate().back();
            awaitPageChange();
        }
    }

    void click(String selector) {
        driver.findElement(By.cssSelector(selector)).click();
        awaitPageChange();
    }

    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
        awaitPageChange();
    }

    /** Waits until the previous page is gone, if an action has left it. Its text could otherwise satisfy the next wait. */
    private void awaitPageChange() {
        eventually(() -> assertThat(script("return window.isChangingPage === true"))
                .as("change of the page is pending")
                .isEqualTo(false));
    }

    /** Presses the tab key until a matching element has the focus. */
    void tabTo(String selector) {
        for (int i = 0; i < TAB_PRESSES_MAX && !hasFocus(selector); i++) {
            press(Keys.TAB);
        }
        assertThat(hasFocus(selector)).as("focus of " + selector).isTrue();
    }

    private boolean hasFocus(String selector) {
        return Boolean.TRUE.equals(script("return document.activeElement.matches(arguments[0])", selector));
    }

    void size(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    void saveDownloadsIn(Path directory) {
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", directory.toString()));
    }

    /** Sets the preferred colour scheme, {@code light} or {@code dark}. */
    void colourScheme(String scheme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Sets the preferred languages, separated by commas. */
    void languages(String tags) {
        driver.executeCdpCommand(
                "Emulation.setUserAgentOverride", Map.of("userAgent", "Chromium", "acceptLanguage", tags));
    }

    // ---- page content

    /** Runs a script and returns its result, converted by Selenium. */
    Object script(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Returns the visible text of all matching elements, one per line. */
    String text(String selector) {
        return Objects.toString(script(
                "return [...document.querySelectorAll(arguments[0])].map(e => e.innerText).join('\\n')", selector));
    }

    /** Runs a script and waits until it passes its result to the callback in its last argument. */
    Object asyncScript(String script, Object... arguments) {
        return driver.executeAsyncScript(script, arguments);
    }

    /** Returns by how many pixels the page is wider than the window. */
    int horizontalOverflow() {
        return ((Number) script("const page = document.documentElement; return page.scrollWidth - page.clientWidth"))
                .intValue();
    }

    /** Returns the first segment of the address of each page that the console has. */
    List<String> pageNames() {
        String script = "import('./console/pages.js').then(({PAGES}) => arguments[0](Object.keys(PAGES).join()))";
        return List.of(asyncScript(script).toString().split(","));
    }

    String clipboard() {
        driver.executeCdpCommand("Browser.grantPermissions", Map.of("permissions", List.of("clipboardReadWrite")));
        return asyncScript("navigator.clipboard.readText().then(arguments[0], e => arguments[0](`${e}`))")
                .toString();
    }

    String title() {
        return driver.getTitle();
    }

    String address() {
        return driver.getCurrentUrl().substring(origin.length());
    }

    /** Waits until the page shows all these texts. */
    void awaitText(String... texts) {
        eventually(() -> assertThat(text("body")).contains(texts));
    }

    void awaitNoText(String text) {
        eventually(() -> assertThat(text("body")).doesNotContain(text));
    }

    void awaitHeading(String heading) {
        eventually(() -> assertThat(text("h1")).isEqualTo(heading));
    }

    void awaitFocus(String selector) {
        eventually(
                () -> assertThat(hasFocus(selector)).as("focus of " + selector).isTrue());
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(50)).untilAsserted(assertion);
    }
}
