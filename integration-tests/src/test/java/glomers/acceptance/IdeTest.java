package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Eclipse and VS Code need to open the clone without errors. */
class IdeTest {
  private static final Pattern EXECUTION = Pattern.compile("(?s)<execution>.*?</execution>");

  private static final Pattern PROFILE = Pattern.compile("(?s)<profile>.*?</profile>");

  /** These goals delete files, start processes or need a jar. */
  private static final Pattern FOR_MAVEN_ONLY =
      Pattern.compile("<goal>(run|copy-dependencies|mutationCoverage)</goal>");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pom.xml",
        "workbench/pom.xml",
        "workbench/benchmarks/pom.xml",
        "workbench/dist/pom.xml"
      })
  void an_ide_is_told_to_ignore_the_executions_that_would_break_its_build(String pom)
      throws Exception {
    List<String> executions =
        EXECUTION
            .matcher(asAnIdeReadsIt(pom))
            .results()
            .map(MatchResult::group)
            .filter(FOR_MAVEN_ONLY.asPredicate())
            .toList();

    assertThat(executions)
        .isNotEmpty()
        .allSatisfy(execution -> assertThat(execution).contains("<?m2e ignore?>"));
  }

  /**
   * An IDE skips a profile that excludes it, and overlooks the instructions in one that a module's
   * file activates.
   */
  private static String asAnIdeReadsIt(String pom) throws IOException {
    String text = Files.readString(Part.HOME.resolve(pom));
    for (String profile : PROFILE.matcher(text).results().map(MatchResult::group).toList()) {
      if (profile.contains("<name>!m2e.version</name>")) {
        text = text.replace(profile, "");
      } else if (profile.contains("<file>")) {
        text = text.replace(profile, profile.replace("<?m2e ignore?>", ""));
      }
    }
    return text;
  }
}
