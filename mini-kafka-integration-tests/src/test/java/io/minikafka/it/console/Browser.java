package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.WebDriverWait;

/** A tab of the {@link SharedChromium}, with the operations that many tests need. It waits long for what a test expects. */
final class Browser implements AutoCloseable {
    /** A browser on a machine that has other things to do takes its time. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    static final int WIDTH = 1280;
    static final int HEIGHT = 860;

    private final ChromeDriver driver;
    private final String blankTab;
    private final Set<String> origins = new HashSet<>();

    private Browser(ChromeDriver driver, String blankTab) {
        this.driver = driver;
        this.blankTab = blankTab;
    }

    static Browser inNewTab(ChromeDriver driver, String blankTab) {
        driver.switchTo().window(blankTab).switchTo().newWindow(WindowType.TAB);
        Browser browser = new Browser(driver, blankTab);
        browser.usualScreen();
        return browser;
    }

    /** Loads the page anew, also where only what is after # differs. */
    void open(String address) {
        driver.get("about:blank");
        visit(address);
    }

    /** As a link of the console does: without loading anything anew, if it is the console that is open. */
    void visit(String address) {
        origins.add(address.replaceFirst("(//[^/]+).*", "$1"));
        driver.get(address);
    }

    /** The size of what the page is shown in; a phone's is smaller than any window. */
    void screen(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    void usualScreen() {
        screen(WIDTH, HEIGHT);
    }

    /** @param value as of a media query: {@code prefers-color-scheme} {@code dark} */
    void prefers(String feature, String value) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia", Map.of("features", List.of(Map.of("name", feature, "value", value))));
    }

    /** From now on, the browser gets none of these addresses, which may have {@code *}. */
    void withhold(String... addresses) {
        driver.executeCdpCommand("Network.enable", Map.of());
        driver.executeCdpCommand("Network.setCacheDisabled", Map.of("cacheDisabled", addresses.length > 0));
        driver.executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of(addresses)));
    }

    /** Clicks a button that saves a file, and returns the text of this file. */
    String download(String css, Path folder) throws IOException {
        Path own = Files.createTempDirectory(folder, "download");
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", own.toString()));
        click(css);
        // The file gets its name when it is complete.
        return Files.readString(await().until(d -> Arrays.stream(own.toFile().listFiles())
                        .filter(file -> file.getName().matches(".*\\.(csv|jsonl)") && file.length() > 0)
                        .findFirst()
                        .orElse(null))
                .toPath());
    }

    /** The texts of all that match. */
    List<String> textsOf(String css) {
        List<?> texts =
                (List<?>) script("return [...document.querySelectorAll(arguments[0])].map(e => e.textContent)", css);
        return texts.stream().map(String.class::cast).toList();
    }

    void assertFitsAPhone() {
        assertThat(script("return [document.documentElement, ...document.querySelectorAll('#nav, .scroll, dialog')]"
                        + ".filter(e => e.scrollWidth > e.clientWidth).map(e => e.ariaLabel ?? e.tagName)"))
                .as("what is wider than its place")
                .isEqualTo(List.of());
    }

    ChromeDriver driver() {
        return driver;
    }

    WebDriverWait await() {
        return new WebDriverWait(driver, PATIENCE, Duration.ofMillis(50));
    }

    /** The one that is shown, as soon as it is. */
    WebElement find(String css) {
        return await().until(ExpectedConditions.visibilityOfElementLocated(By.cssSelector(css)));
    }

    List<WebElement> all(String css) {
        return driver.findElements(By.cssSelector(css));
    }

    void click(String css) {
        WebElement element = await().until(ExpectedConditions.elementToBeClickable(By.cssSelector(css)));
        script(
                "arguments[0].scrollIntoView({block: 'center'})",
                element); // the page's head lies over what is at the top
        element.click();
    }

    /** Presses a button with the keyboard. Unlike a click, this cannot miss while new rows move the button. */
    void press(String css) {
        WebElement button = await().until(ExpectedConditions.elementToBeClickable(By.cssSelector(css)));
        button.sendKeys(Keys.ENTER);
    }

    /** Clicks the button or link that says this, of those that are in the element. */
    void clickText(String css, String text) {
        await().withMessage(() -> "a button or link \"" + text + "\" in " + css)
                .until(d -> all(css + " :is(button, a)").stream()
                        .filter(each -> each.isDisplayed() && each.getText().equals(text))
                        .findFirst()
                        .orElse(null)) // which means to look again
                .click();
    }

    void type(String css, String text) {
        WebElement field = find(css);
        field.clear();
        field.sendKeys(text);
    }

    void logIn(String user, String password) {
        type("input[name=user]", user);
        type("input[name=password]", password);
        click("#login button");
        awaitText("#user", user);
    }

    void choose(String css, String value) {
        find(css + " option[value='" + value + "']").click();
    }

    void awaitText(String css, String text) {
        await().withMessage(() -> "\"%s\" in %s, which says: %s; the page %s says: %s"
                        .formatted(text, css, textOf(css), driver.getCurrentUrl(), textOf("main")))
                .until(d -> textOf(css).contains(text));
    }

    /** All that the element has as text, shown or not; empty where there is no such element. */
    String textOf(String css) {
        Object text =
                script("const e = document.querySelector(arguments[0]); return e === null ? '' : e.textContent;", css);
        return (String) text;
    }

    /** Waits until there is such an element, shown or not. */
    void awaitAny(String css) {
        await().withMessage(css)
                .until(d -> Boolean.TRUE.equals(script("return document.querySelector(arguments[0]) !== null", css)));
    }

    /** Waits until the broker has said that the user may not use this element, which is then hidden. */
    void awaitNotOffered(String css) {
        awaitAny(css + "[data-offer=no]");
        assertThat(all(css)).noneMatch(WebElement::isDisplayed);
    }

    void awaitGone(String css) {
        await().until(d -> all(css).isEmpty());
    }

    Object script(String script, Object... arguments) {
        return ((JavascriptExecutor) driver).executeScript(script, arguments);
    }

    byte[] screenshot() {
        return driver.getScreenshotAs(OutputType.BYTES);
    }

    /** What the browser complained of since it was last asked: errors of scripts, what the policy kept out, failed loads. */
    List<LogEntry> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .toList();
    }

    void assertNoComplaints() {
        assertThat(complaints()).isEmpty();
    }

    /** History, emulation and blocked addresses end with the tab. This also clears what tabs share. */
    @Override
    public void close() {
        driver.close();
        driver.switchTo().window(blankTab);
        for (String origin : origins) {
            driver.executeCdpCommand("Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "all"));
        }
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        driver.executeCdpCommand("Network.clearBrowserCache", Map.of());
        complaints();
    }
}
