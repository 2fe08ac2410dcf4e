package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.UserException;
import glomers.workbench.console.WebBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code glomers manual}. */
class ManualCommandTest {
  @TempDir private Path home;

  @Tag("slow")
  @Test
  void a_package_opens_a_web_page_and_prints_where_it_is() throws Exception {
    write("manual/index.html", "manual/part-3a.html", "manual/part-3b.html");
    assertThat(manual().out()).isEqualTo(home.resolve("manual/contents.html") + "\n");
    assertThat(manual("part-3a").out()).isEqualTo(home.resolve("manual/part-3a.html") + "\n");
    assertThat(manual("README").out()).isEqualTo(home.resolve("manual/index.html") + "\n");
    assertThat(manual("03-part-3a").out()).isEqualTo(home.resolve("manual/part-3a.html") + "\n");
    CommandLineRun shortened = manual("3b");
    assertThat(shortened.out()).isEqualTo(home.resolve("manual/part-3b.html") + "\n");
    assertThat(shortened.err()).contains("can't run 'no-such' to open the page");
    assertThat(shortened.status()).isZero();
  }

  @Test
  void a_clone_names_the_markdown() throws Exception {
    write(
        "docs/README.md",
        "docs/reference/test.md",
        "docs/03-part-3a.md",
        "docs/11-beyond.md",
        "docs/pom.xml");
    assertThat(manual("test").out()).isEqualTo(home.resolve("docs/reference/test.md") + "\n");
    Files.writeString(home.resolve("docs/03-part-3a.md"), "# 3. One node\n");
    Files.writeString(home.resolve("docs/11-beyond.md"), "# 11. Beyond 3c\n");
    assertThat(manual("11").out()).isEqualTo(home.resolve("docs/11-beyond.md") + "\n");
    assertThat(manual("3e").out()).isEqualTo(home.resolve("docs/11-beyond.md") + "\n");
    assertThat(manual().out()).isEqualTo(home.resolve("docs/README.md") + "\n");
    assertThat(manual("3a").out()).isEqualTo(home.resolve("docs/03-part-3a.md") + "\n");
  }

  @Tag("slow")
  @Test
  void every_page_that_is_listed_has_its_name_whatever_its_letters_and_its_ending()
      throws Exception {
    write("docs/README.md", "docs/reference/test.md", "docs/03-part-3a.md");
    for (String word :
        new String[] {
          "README",
          "readme",
          "README.md",
          "Part-3A",
          "part-3a.html",
          "docs/part-3a.md",
          "docs/03-part-3a.md"
        }) {
      String page = word.toLowerCase(Locale.ROOT).startsWith("readme") ? "README" : "03-part-3a";
      assertThat(manual(word).out()).isEqualTo(home.resolve("docs/" + page + ".md") + "\n");
    }
  }

  @Tag("slow")
  @Test
  void the_help_promises_a_browser_only_where_one_opens() throws Exception {
    write("docs/README.md");
    assertThat(manual("--help").out())
        .contains("Prints the path of a manual page.")
        .contains("In a packaged release, this command also opens");
  }

  @Tag("slow")
  @Test
  void a_word_that_names_no_page_or_several_gets_the_list_of_them() throws Exception {
    write("manual/index.html", "manual/part-3a.html", "manual/part-3b.html");
    for (String word : new String[] {"part", "nothing", "12"}) {
      CommandLineRun run = manual(word);
      assertThat(run.err())
          .contains("the manual has no page '" + word + "': its pages are index, part-3a, part-3b");
      assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
    }
  }

  private CommandLineRun manual(String... page) throws Exception {
    String[] words = new String[page.length + 1];
    words[0] = "manual";
    System.arraycopy(page, 0, words, 1, page.length);
    return CommandLineRun.ofProcess(home, Map.of(WebBrowser.VARIABLE, "no-such"), words);
  }

  private void write(String... files) throws IOException {
    for (String file : files) {
      Files.createDirectories(home.resolve(file).getParent());
      Files.writeString(home.resolve(file), "");
    }
  }
}
