package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Eclipse and VS Code need to open the clone without errors. */
class IdeTest {
  private static final Pattern EXECUTION = Pattern.compile("(?s)<execution>.*?</execution>");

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
            .matcher(Files.readString(Part.HOME.resolve(pom)))
            .results()
            .map(MatchResult::group)
            .filter(FOR_MAVEN_ONLY.asPredicate())
            .toList();

    assertThat(executions)
        .isNotEmpty()
        .allSatisfy(execution -> assertThat(execution).contains("<?m2e ignore?>"));
  }
}
