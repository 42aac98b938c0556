package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/** Drives the console in headless Chromium, as a user would. */
final class Browser implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** A script that records every violation of the content security policy in the page. */
    private static final String WATCH = "addEventListener('securitypolicyviolation', event =>"
            + " (window.violations ??= []).push(event.violatedDirective + ' ' + event.blockedURI + ' ' + event.sample))";

    private final ChromeDriver driver;
    private final String address;

    private Browser(ChromeDriver driver, String address) {
        this.driver = driver;
        this.address = address;
    }

    /** Opens a browser, or skips the test if Chromium is not installed. */
    static Browser open(int port) {
        Optional<File> browser = find("chromium", "chromium-browser", "google-chrome");
        Optional<File> chromedriver = find("chromedriver");
        assumeTrue(
                browser.isPresent() && chromedriver.isPresent(),
                "needs Chromium and its driver on the PATH (Debian: chromium, chromium-driver)");
        ChromeOptions options = new ChromeOptions();
        options.setBinary(browser.orElseThrow());
        options.addArguments(
                "--headless=new",
                "--disable-gpu",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--force-device-scale-factor=1");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // or Chromium won't start as root
        }
        ChromeDriver driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(chromedriver.orElseThrow())
                        .build(),
                options);
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", WATCH));
        Browser opened = new Browser(driver, "http://localhost:" + port);
        opened.resize(1280, 900);
        return opened;
    }

    private static Optional<File> find(String... names) {
        List<String> path = Arrays.asList(System.getenv("PATH").split(File.pathSeparator));
        return Arrays.stream(names)
                .flatMap(name -> path.stream().map(directory -> new File(directory, name)))
                .filter(File::canExecute)
                .findFirst();
    }

    void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    }

    void go(String path) {
        driver.get(address + path);
    }

    /** Waits for a visible element that matches the selector, and returns the first one. */
    WebElement see(String selector) {
        return await(selector)
                .until(
                        () -> driver.findElements(By.cssSelector(selector)).stream()
                                .filter(WebElement::isDisplayed)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until an element that matches the selector contains the text. */
    void see(String selector, String text) {
        await(selector)
                .untilAsserted(() -> assertThat(String.valueOf(driver.executeScript(
                                "return [...document.querySelectorAll(arguments[0])].map(one => one.innerText).join('\\n')",
                                selector)))
                        .contains(text));
    }

    /** Begins a wait that tolerates stale elements: the pages are redrawn while the cluster runs. */
    private static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(WebDriverException.class);
    }

    List<String> texts(String selector) {
        return driver.findElements(By.cssSelector(selector)).stream()
                .map(WebElement::getText)
                .toList();
    }

    /** Clicks the button or link with this text. */
    void press(String text) {
        await(text).until(() -> {
            WebElement found = (WebElement) driver.executeScript(
                    "return [...document.querySelectorAll('button, a')].find(one =>"
                            + " one.innerText.trim() === arguments[0] && !one.disabled && one.checkVisibility())",
                    text);
            if (found != null) {
                found.click();
            }
            return found != null;
        });
    }

    /** Replaces the editor's content with the text, and leaves the cursor at its end. */
    void write(String sql) {
        see(".CodeMirror").click();
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .sendKeys("a")
                .keyUp(Keys.CONTROL)
                .sendKeys(Keys.DELETE)
                .perform();
        driver.executeCdpCommand("Input.insertText", Map.of("text", sql));
    }

    void pressControlEnter() {
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .sendKeys(Keys.ENTER)
                .keyUp(Keys.CONTROL)
                .perform();
    }

    void pressControlShiftEnter() {
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .keyDown(Keys.SHIFT)
                .sendKeys(Keys.ENTER)
                .keyUp(Keys.SHIFT)
                .keyUp(Keys.CONTROL)
                .perform();
    }

    void pressEscape() {
        new Actions(driver).sendKeys(Keys.ESCAPE).perform();
    }

    Object evaluate(String script) {
        return driver.executeScript("return " + script);
    }

    /** Saves a screenshot of the whole page, at its full height. */
    void picture(Path file) throws IOException {
        int height = ((Number) evaluate("document.documentElement.scrollHeight")).intValue();
        resize(1280, height);
        driver.executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    void assertNothingViolatedThePolicy() {
        assertThat(evaluate("(window.violations ?? []).join('\\n')")).isEqualTo("");
    }

    @Override
    public void close() {
        driver.quit();
    }
}
