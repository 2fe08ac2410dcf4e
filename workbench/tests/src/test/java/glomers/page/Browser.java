package glomers.page;

import glomers.browser.Chromium;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.ScriptTimeoutException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * A page in a headless Chromium. Whoever looks at it waits until all of it is drawn. Not
 * thread-safe.
 */
final class Browser implements AutoCloseable {
  /** The resource lock with which the quick tests take turns, so that they start one browser. */
  static final String SHARED = "browser";

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** Browsers that were closed, for the next page: starting one takes seconds. */
  private static final Queue<ChromeDriver> IDLE = new ConcurrentLinkedQueue<>();

  private final ChromeDriver driver;
  private final String directory; // of the page; a served page may request what is in there

  private Browser(ChromeDriver driver, String page) {
    this.driver = driver;
    directory = page.substring(0, page.lastIndexOf('/') + 1);
  }

  /** Opens a file, and waits until it is drawn. Skips the test if this machine has no Chromium. */
  static Browser open(Path page) {
    return open(page.toUri().toString());
  }

  /** Opens an address in the same way. */
  static Browser open(String page) {
    Browser browser = new Browser(Optional.ofNullable(IDLE.poll()).orElseGet(Browser::start), page);
    browser.size(1280, 1000);
    browser.driver.get(page);
    try {
      browser.waitUntilDrawn();
    } catch (ScriptTimeoutException e) {
      List<String> complaints = browser.complaints();
      browser.close();
      throw new AssertionError(page + " is not drawn: " + complaints, e);
    }
    return browser;
  }

  /** Opens the page of a run, and chooses all values: the page begins with one that tells most. */
  static Browser openForAllValues(Path page) {
    Browser browser = open(page);
    browser.select("pick-value", "");
    return browser;
  }

  private static ChromeDriver start() {
    ChromeOptions options = new ChromeOptions();
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.ALL);
    logs.enable(LogType.PERFORMANCE, Level.ALL);
    options.setCapability("goog:loggingPrefs", logs);
    ChromeDriver driver = Chromium.start(options);
    driver.manage().timeouts().scriptTimeout(PATIENCE);
    Runtime.getRuntime().addShutdownHook(new Thread(driver::quit));
    return driver;
  }

  /**
   * Resizes the window, and waits until the page has reacted: it notices its new width in one
   * frame, and replaces its drawings in the next.
   */
  void size(int width, int height) {
    driver.manage().window().setSize(new Dimension(width, height));
    runAsync("for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);");
  }

  /** Goes back to the previous page. */
  void back() {
    driver.navigate().back();
  }

  /** Scrolls to a section. */
  void see(String section) {
    run("document.getElementById(arguments[0]).scrollIntoView()", section);
  }

  void reload() {
    driver.navigate().refresh();
  }

  /** Tells the page what its reader prefers, such as the {@code color-scheme} {@code dark}. */
  void prefer(String feature, String value) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-" + feature, "value", value))));
  }

  /** Applies the page's styles for printing. */
  void usePrintStyles() {
    driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", "print"));
  }

  /** Drags the mouse to the right from the centre of an element. */
  void drag(String selector, int pixels) {
    new Actions(driver).dragAndDropBy(one(selector), pixels, 0).perform();
  }

  /** The page draws what is not on the screen a little later. */
  private void waitUntilDrawn() {
    waitUntil("return document.documentElement.dataset.ready === 'true'");
  }

  /** Waits until a script in the page returns true. */
  void waitUntil(String script) {
    driver.executeAsyncScript(
        "const done = arguments[arguments.length - 1];"
            + "const check = () => {"
            + script
            + "};"
            + "const poll = () => check() ? done() : setTimeout(poll, 10); poll();");
  }

  /** Runs a script in the page, and returns what it returns. */
  Object run(String script, Object... arguments) {
    waitUntilDrawn();
    return driver.executeScript(script, arguments);
  }

  /** Runs a script in the page that may await, and waits until it is done. */
  void runAsync(String script) {
    Object error =
        driver.executeAsyncScript(
            "const done = arguments[arguments.length - 1];"
                + "(async () => {"
                + script
                + "})().then(() => done(null), (error) => done(String(error)));");
    if (error != null) {
      throw new AssertionError(error);
    }
  }

  /** Chooses a value, or an option by its text, in a form control, as its user would. */
  void select(String id, Object value) {
    run(
        "const control = document.getElementById(arguments[0]); "
            + "const named = [...control.options ?? []].find(({ text }) => text === arguments[1]);"
            + "control.value = named?.value ?? arguments[1];"
            + "control.dispatchEvent(new Event('change'));",
        id,
        value);
  }

  /** The number of elements that a CSS selector selects. */
  int count(String selector) {
    return all(selector).size();
  }

  List<WebElement> all(String selector) {
    waitUntilDrawn();
    return driver.findElements(By.cssSelector(selector));
  }

  WebElement one(String selector) {
    waitUntilDrawn();
    return driver.findElement(By.cssSelector(selector));
  }

  /**
   * The texts of the elements that a CSS selector selects. A space is one, whether it breaks or
   * not.
   */
  List<String> texts(String selector) {
    return all(selector).stream()
        .map(element -> element.getDomProperty("textContent").replace('\u00a0', ' '))
        .toList();
  }

  /**
   * What the console says, the requests that leave the page, and the texts that a fault of its
   * script left in it. A good page has none.
   */
  List<String> complaints() {
    return Stream.of(nonsense(), logged()).flatMap(List::stream).toList();
  }

  /** Texts, folded ones too, with a value that is no text. Listings of programs may have any. */
  private List<String> nonsense() {
    Object texts =
        driver.executeScript(
            """
            const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            const found = [];
            while (texts.nextNode()) {
              const { data, parentElement } = texts.currentNode;
              if (/\\[object|\\bundefined\\b|\\bNaN\\b/.test(data) && !parentElement.closest("script, .listing")) {
                found.push(data);
              }
            }
            return found;
            """);
    return ((List<?>) texts).stream().map(text -> "The page says: " + text).toList();
  }

  private List<String> logged() {
    return Stream.concat(
            driver.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::getMessage),
            driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream()
                .map(LogEntry::getMessage)
                .filter(message -> message.contains("\"Network.requestWillBeSent\""))
                .filter(message -> !message.matches(".*\"url\":\"(file|data):.*"))
                .filter(message -> !message.contains("\"url\":\"" + directory)))
        .toList();
  }

  /** Ends the browser, so that the next page opens in a new one. */
  void quit() {
    driver.quit();
  }

  @Override
  public void close() {
    driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of()));
    driver.get("about:blank");
    logged();
    IDLE.add(driver);
  }
}
