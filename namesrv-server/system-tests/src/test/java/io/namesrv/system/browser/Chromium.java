package io.namesrv.system.browser;

import io.namesrv.system.support.Programs;
import java.io.File;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * The browser that all tests of a JVM share. Chromium's headless shell needs half of the CPU time of the full browser.
 * Debian's packages are {@code chromium-headless-shell} and {@code chromium-driver}.
 */
final class Chromium implements AutoCloseable {
    private static final String BROWSER = "chromium-headless-shell";
    private static final String DRIVER = "chromedriver";

    /** Warns at each start if Selenium does not know this version of Chromium. The reference keeps its level. */
    private static final Logger SELENIUM_LOGGER = Logger.getLogger("org.openqa.selenium.devtools");

    private final ChromeDriver driver;

    /** Starts the browser. It can only connect to this machine. */
    Chromium() {
        SELENIUM_LOGGER.setLevel(Level.SEVERE);
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, Level.ALL);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(program(BROWSER));
        options.setCapability("goog:loggingPrefs", logs);
        options.addArguments(
                "--enable-bfcache", // keeps the pages of the history alive, as the full browser does
                "--disable-gpu",
                "--no-sandbox", // required to run as root
                "--disable-dev-shm-usage",
                "--disable-background-networking",
                "--disable-component-update",
                "--no-first-run",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost");
        driver = new ChromeDriver(
                new ChromeDriverService.Builder() // without a path Selenium tries to download a driver
                        .usingDriverExecutable(program(DRIVER))
                        .usingAnyFreePort()
                        .build(),
                options);
    }

    static boolean isInstalled() {
        return Programs.find(BROWSER).isPresent() && Programs.find(DRIVER).isPresent();
    }

    private static File program(String name) {
        return Programs.find(name)
                .orElseThrow(() -> new IllegalStateException(name + " is not installed"))
                .toFile();
    }

    ChromeDriver driver() {
        return driver;
    }

    @Override
    public void close() {
        // Debian starts the browser through a script, and the driver ends only that script.
        List<ProcessHandle> browsers = ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().command().orElse("").endsWith(BROWSER))
                .toList();
        try {
            driver.quit();
        } finally {
            browsers.forEach(ProcessHandle::destroy);
        }
    }
}
