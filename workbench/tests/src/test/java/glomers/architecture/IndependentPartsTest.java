package glomers.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static glomers.architecture.Workbook.CLASSES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import glomers.workbench.program.OurProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A part can be read, run and changed alone. The rules are checked with all parts on the class
 * path.
 */
@ResourceLock(Workbook.IMPORT)
class IndependentPartsTest {

  @Test
  void all_parts_are_on_the_class_path_or_these_rules_would_mean_nothing() {
    assertThat(
            CLASSES.stream()
                .map(JavaClass::getPackageName)
                .filter(name -> name.startsWith("glomers.part"))
                .collect(Collectors.toSet()))
        .containsExactlyInAnyOrderElementsOf(
            OurProgram.PARTS.stream().map(part -> "glomers.part" + part.name()).toList());
    assertThat(CLASSES.contain("glomers.common.node.Node")).isTrue();
  }

  @Test
  void the_parts_that_maven_builds_are_those_that_the_workbench_lists() throws IOException {
    String pom = Files.readString(Path.of("../../pom.xml"));
    assertThat(
            Pattern.compile("<module>(part-.+)</module>")
                .matcher(pom)
                .results()
                .map(module -> module.group(1)))
        .as("the modules in pom.xml, compared with the parts in OurProgram")
        .containsExactlyElementsOf(OurProgram.PARTS.stream().map(OurProgram::source).toList());
  }

  @Test
  void each_part_has_the_test_that_the_design_page_shows() throws IOException {
    String file = "../../part-%1$s/src/test/java/glomers/part%1$s/IndependenceTest.java";
    String shown = Files.readString(Path.of(file.formatted("3c")));
    for (OurProgram part : OurProgram.PARTS) {
      assertThat(Path.of(file.formatted(part.name())))
          .hasContent(shown.replace("part3c", "part" + part.name()));
    }
  }

  @Test
  void parts_are_independent_of_each_other() {
    independent("glomers").check(CLASSES);
  }

  @Test
  void that_rule_reports_a_part_that_knows_another() {
    String planted = "glomers.architecture.planted";
    JavaClasses classes = new ClassFileImporter().importPackages(planted);
    assertThatThrownBy(() -> independent(planted).check(classes))
        .hasMessageContaining("KnowingPart");
  }

  @Test
  void common_and_the_workbench_know_no_part() {
    noClasses()
        .that()
        .resideInAnyPackage("glomers.common..", "glomers.workbench..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("glomers.part3*..")
        .check(CLASSES);
  }

  @Test
  void no_module_depends_on_itself_in_a_circle() {
    slices().matching("glomers.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  private static ArchRule independent(String root) {
    return slices().matching(root + ".(part3*)..").should().notDependOnEachOther();
  }
}
