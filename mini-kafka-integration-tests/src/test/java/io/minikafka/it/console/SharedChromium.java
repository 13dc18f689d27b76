package io.minikafka.it.console;

import io.minikafka.testing.Prerequisite;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.io.FileHandler;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * Starts one Chromium for all test classes of a JVM, because a start takes seconds. JUnit ends it after the last class. A machine
 * without chromium and chromedriver skips the classes, unless {@code -Dminikafka.tools=required}.
 */
final class SharedChromium implements BeforeAllCallback {
    private Running running;

    /** The browser and its driver, if this machine has both. */
    private record Programs(Path browser, Path driver) {
        static Optional<Programs> find() {
            return onPath("chromium", "chromium-browser", "google-chrome")
                    .flatMap(browser -> onPath("chromedriver").map(driver -> new Programs(browser, driver)));
        }

        private static Optional<Path> onPath(String... names) {
            List<String> folders = List.of(System.getenv("PATH").split(File.pathSeparator));
            return Arrays.stream(names)
                    .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
                    .filter(Files::isExecutable)
                    .findFirst();
        }
    }

    /** @param blankTab stays open, because the browser ends with its last tab */
    private record Running(ChromeDriver driver, String blankTab, Path profile) implements AutoCloseable {
        @Override
        public void close() {
            try {
                driver.quit();
            } finally {
                FileHandler.delete(profile.toFile());
            }
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Programs programs = Programs.find().orElseGet(SharedChromium::without);
        // With several forks, Surefire gives each class its own root context. Only the session lasts longer.
        running = context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL)
                .computeIfAbsent(Running.class, key -> start(programs), Running.class);
    }

    /** The caller closes the tab before it opens another one. */
    Browser openTab() {
        return Browser.inNewTab(running.driver(), running.blankTab());
    }

    private static Programs without() {
        return Prerequisite.missing("there is no chromium and chromedriver on the PATH");
    }

    private static Running start(Programs programs) {
        try {
            Path profile = Files.createTempDirectory("mini-kafka-chromium");
            try {
                ChromeDriver driver = launch(programs, profile);
                return new Running(driver, driver.getWindowHandle(), profile);
            } catch (RuntimeException e) {
                FileHandler.delete(profile.toFile());
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ChromeDriver launch(Programs programs, Path profile) {
        ChromeOptions options = new ChromeOptions();
        options.setBinary(programs.browser().toFile());
        options.addArguments(
                "--headless=new",
                "--no-sandbox", // containers run tests as root, who has none
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars",
                "--no-proxy-server",
                "--host-resolver-rules=MAP tools.example.com 127.0.0.1", // the proxy in the manual
                "--window-size=" + Browser.WIDTH + "," + Browser.HEIGHT,
                "--user-data-dir=" + profile);
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        options.setCapability("goog:loggingPrefs", logs);
        return new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(programs.driver().toFile())
                        .usingAnyFreePort()
                        .build(),
                options);
    }
}
