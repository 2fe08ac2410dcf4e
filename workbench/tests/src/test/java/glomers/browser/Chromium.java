package glomers.browser;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Finds and starts this machine's Chromium or Chrome. It never downloads a browser or a driver. */
public final class Chromium {
  private static final List<String> BROWSERS =
      List.of(
          "chromium",
          "google-chrome",
          "google-chrome-stable",
          "chrome",
          "chromium-browser",
          "/Applications/Chromium.app/Contents/MacOS/Chromium",
          "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome");

  /** Only the message distinguishes a version mismatch from other failures to start. */
  private static final String VERSION_MISMATCH = "This version of ChromeDriver only supports";

  private Chromium() {}

  /**
   * Starts the first browser whose version the {@code chromedriver} on the {@code PATH} supports.
   * Skips the test if there is no such browser or no driver. Any other failure to start fails the
   * test with {@code -Pall}, and otherwise skips it.
   *
   * @param options the caller's options, to which this method adds those for a headless browser
   */
  public static ChromeDriver start(ChromeOptions options) {
    List<File> browsers = BROWSERS.stream().flatMap(name -> find(name).limit(1)).toList();
    assumeFalse(
        browsers.isEmpty(), "there is no Chromium or Chrome on the PATH or in /Applications");
    File driver =
        find("chromedriver")
            .findFirst()
            .orElseGet(
                () -> abort("there is no chromedriver on the PATH (Debian's chromium-driver)"));
    options.addArguments("--headless", "--disable-gpu", "--disable-quic");
    options.addArguments("--no-first-run", "--disable-background-networking");
    options.addArguments("--disable-component-update", "--disable-sync", "--disable-dev-shm-usage");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox"); // root can't start Chromium otherwise
    }
    List<String> failures = new ArrayList<>();
    for (File browser : browsers) {
      try {
        return new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(driver).build(),
            options.setBinary(browser));
      } catch (WebDriverException e) {
        failures.add(browser + ": " + e.getRawMessage());
        if (Boolean.getBoolean("browser.must.start")
            && !e.getMessage().contains(VERSION_MISMATCH)) {
          throw e;
        }
      }
    }
    return abort(driver + " can't start any of these browsers: " + failures);
  }

  /** Returns the executables for a command, which is an absolute path or a name on the PATH. */
  private static Stream<File> find(String command) {
    Stream<File> candidates =
        new File(command).isAbsolute()
            ? Stream.of(new File(command))
            : Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> new File(directory, command));
    return candidates.filter(file -> file.isFile() && file.canExecute());
  }
}
