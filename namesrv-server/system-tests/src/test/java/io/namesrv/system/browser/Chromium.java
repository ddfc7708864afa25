package io.namesrv.system.browser;

import io.namesrv.system.support.Programs;
import java.io.File;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** A headless Chromium that all tests share. Debian's packages are {@code chromium} and {@code chromium-driver}. */
final class Chromium implements AutoCloseable {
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
        options.setBinary(program("chromium"));
        options.setCapability("goog:loggingPrefs", logs);
        options.addArguments(
                "--headless=new",
                "--no-sandbox", // required to run as root
                "--disable-dev-shm-usage",
                "--disable-background-networking",
                "--disable-component-update",
                "--no-first-run",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost");
        driver = new ChromeDriver(
                new ChromeDriverService.Builder() // without a path Selenium tries to download a driver
                        .usingDriverExecutable(program("chromedriver"))
                        .usingAnyFreePort()
                        .build(),
                options);
    }

    static boolean isInstalled() {
        return Programs.find("chromium").isPresent()
                && Programs.find("chromedriver").isPresent();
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
        driver.quit();
    }
}
