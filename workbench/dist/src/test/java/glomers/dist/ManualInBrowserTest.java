package glomers.dist;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.browser.Chromium;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;

/** The manual as its readers open it: from files, in a browser without a network. */
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
class ManualInBrowserTest {
  private static final Path MANUAL = Path.of("target/manual").toAbsolutePath();

  private static ChromeDriver browser;

  @BeforeAll
  static void start() {
    ChromeOptions options = new ChromeOptions();
    options.addArguments("--host-resolver-rules=MAP * ~NOTFOUND");
    browser = Chromium.start(options);
    browser.manage().timeouts().implicitlyWait(Duration.ofSeconds(20));
  }

  @AfterAll
  static void end() {
    if (browser != null) {
      browser.quit();
    }
  }

  @Test
  void a_search_finds_terms_pages_and_names_as_they_are_printed() {
    open("index.html");
    assertThat(found("anti-entropy")).first().asString().startsWith("anti-entropy");
    assertThat(found("not-everywhere")).first().asString().startsWith("Findings");
    assertThat(found("--seed")).isNotEmpty();
    assertThat(found("topologies")).anyMatch(title -> title.startsWith("Use the topology"));
    assertThat(found("qwertyuiop")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit status 2", "2", "runLater()", "partition?", "\"quiescence\""})
  void a_search_may_contain_numbers_and_punctuation(String words) {
    open("index.html");
    List<String> titles = found(words);
    assertThat(browser.manage().logs().get(LogType.BROWSER)).isEmpty();
    assertThat(titles).isNotEmpty();
  }

  @Test
  void no_character_makes_a_search_throw() {
    open("index.html");
    browser.executeScript(
        """
        const field = document.querySelector("search input");
        for (let code = 33; code < 127; code++) {
          for (const times of [1, 2]) {
            field.value = String.fromCharCode(code).repeat(times);
            field.dispatchEvent(new Event("input"));
          }
        }
        """);
    assertThat(browser.manage().logs().get(LogType.BROWSER)).isEmpty();
  }

  @Test
  void a_slash_opens_the_search_in_a_narrow_window() {
    open("index.html", 500);
    browser.findElement(By.tagName("body")).sendKeys("/");
    assertThat(browser.switchTo().activeElement().getDomAttribute("type")).isEqualTo("search");
  }

  @Test
  void choosing_a_section_closes_the_menu_in_a_narrow_window() {
    open("part-3a.html", 500);
    browser.findElement(By.cssSelector("[popovertarget]")).click();
    browser.findElement(By.cssSelector("nav [aria-current] li a")).click();
    assertThat(browser.findElement(By.tagName("nav")).isDisplayed()).isFalse();
  }

  @Test
  void the_menu_numbers_the_further_chapters_after_those_of_the_course() {
    open("index.html");
    assertThat(browser.findElements(By.cssSelector("nav > ol")))
        .extracting(list -> list.getDomProperty("start"))
        .containsExactly("1", "8");
  }

  @Test
  void a_found_section_opens_from_a_page_in_a_directory_too() {
    open("files/LICENSE.html");
    assertThat(found("quiescence")).isNotEmpty();
    browser.findElement(By.cssSelector("search li a")).click();
    assertThat(browser.getCurrentUrl()).contains("/manual/glossary.html#quiescence");
  }

  @Test
  void a_link_to_a_term_shows_its_definition_to_those_who_use_the_keyboard() {
    open("part-3a.html");
    WebElement link = browser.findElement(By.cssSelector("a[href='glossary.html#node']"));
    assertThat(shownBeside(link)).isEqualTo("none");
    link.sendKeys(Keys.SHIFT); // moves the focus to it, as the key Tab does
    assertThat(shownBeside(link)).contains(link.getDomAttribute("aria-description"));
  }

  @Test
  void code_has_colours_and_can_be_copied() {
    open("part-3a.html");
    assertThat(browser.findElements(By.cssSelector("pre.java .token.keyword"))).isNotEmpty();
    assertThat(browser.findElements(By.cssSelector("pre + button")))
        .hasSameSizeAs(browser.findElements(By.cssSelector("main pre")));
  }

  /** Copying takes the commands without their output. */
  @Test
  void the_marks_of_commands_and_of_changed_lines_stay() {
    open("part-3c.html");
    assertThat(browser.findElements(By.cssSelector("pre.console kbd"))).isNotEmpty();
    assertThat(browser.findElements(By.cssSelector("pre.diff del"))).isNotEmpty();
  }

  @Test
  void an_unchanged_line_of_a_diff_is_not_marked_as_deleted() {
    open("side-by-side.html");
    assertThat(browser.findElements(By.cssSelector("pre.diff del")))
        .isNotEmpty()
        .allMatch(line -> line.getDomProperty("textContent").startsWith("-"));
  }

  @Test
  void no_line_of_an_output_is_cut_off_on_a_wide_screen() {
    open("part-3c.html");
    Object wide =
        browser.executeScript(
            "return [...document.querySelectorAll('pre.console')].filter(pre =>"
                + " pre.checkVisibility() && pre.scrollWidth > pre.clientWidth).length");
    assertThat(wide).isEqualTo(0L);
  }

  @Test
  void no_option_is_split_at_a_hyphen() {
    open("part-3c.html");
    Object split =
        browser.executeScript(
            """
            const texts = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
            const split = [];
            while (texts.nextNode()) {
              for (const option of texts.currentNode.data.matchAll(/--[a-z-]+/g)) {
                const range = document.createRange();
                range.setStart(texts.currentNode, option.index);
                range.setEnd(texts.currentNode, option.index + option[0].length);
                if (range.getClientRects().length > 1) split.push(option[0]);
              }
            }
            return split;\
            """);
    assertThat(split).asInstanceOf(InstanceOfAssertFactories.LIST).isEmpty();
  }

  private static void open(String page) {
    open(page, 1280);
  }

  private static void open(String page, int width) {
    browser.manage().window().setSize(new Dimension(width, 900));
    browser.get(MANUAL.resolve(page).toUri().toString());
  }

  private static List<String> found(String words) {
    browser.findElement(By.tagName("body")).sendKeys("/");
    WebElement field = browser.switchTo().activeElement();
    field.clear();
    field.sendKeys(words);
    return browser
            .findElements(By.cssSelector("search ol"))
            .get(0)
            .getText()
            .equals("No pages match your search.")
        ? List.of()
        : browser.findElements(By.cssSelector("search li")).stream()
            .map(WebElement::getText)
            .toList();
  }

  private static String shownBeside(WebElement link) {
    return (String)
        browser.executeScript("return getComputedStyle(arguments[0], '::after').content", link);
  }
}
