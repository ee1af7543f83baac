package dev.handoff.commands.browser;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** A headless Chromium with an empty profile, driven by Selenium. */
public final class Browser implements AutoCloseable {

  /** A busy machine may need this long to start the browser, or to run axe-core. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ChromeDriver driver;

  /** Starts the installed browser and driver. With both paths given, Selenium downloads nothing. */
  public Browser() {
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.WARNING);
    logs.enable(LogType.PERFORMANCE, Level.ALL);
    ChromeOptions options = new ChromeOptions();
    options.setBinary(Tool.CHROMIUM.path().toFile());
    options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
    options.setScriptTimeout(TIMEOUT);
    options.addArguments(
        "--headless",
        "--hide-scrollbars",
        "--disable-gpu",
        "--disable-quic",
        "--disable-dev-shm-usage",
        "--disable-background-networking",
        "--disable-component-update",
        "--force-color-profile=srgb");
    if ("root".equals(System.getProperty("user.name"))) {
      options.addArguments("--no-sandbox"); // Chromium refuses to start as root with its sandbox.
    }
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(Tool.CHROMEDRIVER.path().toFile())
            .withTimeout(TIMEOUT)
            .build();
    driver = new ChromeDriver(service, options);
  }

  /** Returns the errors, warnings and exceptions of the console since the last call. */
  public List<String> takeErrors() {
    return log(LogType.BROWSER);
  }

  /** Returns the URLs that pages have requested since the last call, except inline data. */
  public List<URI> takeRequestedUrls() {
    return log(LogType.PERFORMANCE).stream()
        .map(line -> JsonParser.parseString(line).getAsJsonObject().getAsJsonObject("message"))
        .filter(event -> event.get("method").getAsString().equals("Network.requestWillBeSent"))
        .map(Browser::requestedUrl)
        .filter(url -> !url.startsWith("data:"))
        .map(URI::create)
        .toList();
  }

  private static String requestedUrl(JsonObject event) {
    JsonObject request = event.getAsJsonObject("params").getAsJsonObject("request");
    return request.get("url").getAsString();
  }

  private List<String> log(String type) {
    return driver.manage().logs().get(type).getAll().stream().map(LogEntry::getMessage).toList();
  }

  /** Opens a page in the light scheme, in a viewport of that many pixels. */
  public void open(URI address, int width, int height) {
    size(width, height);
    scheme("light");
    takeRequestedUrls(); // Drops those of the browser's own start page.
    driver.get(address.toString());
  }

  /** Sets the viewport in pixels. A window could not be as narrow as a phone. */
  public void size(int width, int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Sets the preferred colour scheme, {@code light} or {@code dark}. */
  public void scheme(String scheme) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  /** Runs statements in the page. */
  public void run(String script) {
    driver.executeScript(script);
  }

  /** Returns the value of an expression as text. It waits for a promise. */
  public String evaluate(String expression) {
    return String.valueOf(driver.executeScript("return (" + expression + ")"));
  }

  /** Returns whether an expression is true in JavaScript's sense. */
  public boolean holds(String expression) {
    return Boolean.parseBoolean(evaluate("Boolean(" + expression + ")"));
  }

  /** Waits until an expression is true. A failure shows the console and the text of the page. */
  public void await(String expression) {
    try {
      Awaitility.await(expression)
          .pollInterval(Duration.ofMillis(100))
          .until(() -> holds(expression));
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "\n" + takeErrors() + "\n" + text("body"), e);
    }
  }

  /** Waits until all transitions have ended. */
  public void settle() {
    await("!document.getAnimations().some((each) => each instanceof CSSTransition)");
  }

  /** Returns an element's text; empty if there is no such element. */
  public String text(String selector) {
    return String.valueOf(
        driver.executeScript(
            "return document.querySelector(arguments[0])?.innerText ?? ''", selector));
  }

  /** Returns the name that the browser gives a screen reader for the focused element. */
  public String focusedName() {
    return String.valueOf(driver.switchTo().activeElement().getAccessibleName());
  }

  /** Clicks with the mouse in the middle of an element. */
  public void click(String selector) {
    WebElement element = driver.findElement(By.cssSelector(selector));
    driver.executeScript(
        "arguments[0].scrollIntoView({block: 'center', behavior: 'instant'})", element);
    // Without a duration, so that an element of the timeline cannot move away from the pointer.
    new Actions(driver, Duration.ZERO).click(element).perform();
  }

  /** Presses the mouse button on an element, and releases it after an action. */
  public void clickSlowly(String selector, Runnable whilePressed) {
    WebElement element = driver.findElement(By.cssSelector(selector));
    new Actions(driver, Duration.ZERO).clickAndHold(element).perform();
    whilePressed.run();
    new Actions(driver, Duration.ZERO).release().perform();
  }

  /** Saves further downloads in a directory. */
  public void downloadTo(Path directory) {
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", directory.toAbsolutePath().toString()));
  }

  /** Types characters, or presses {@link org.openqa.selenium.Keys}. */
  public void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** Saves a picture of the viewport as PNG. */
  public void screenshot(Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
