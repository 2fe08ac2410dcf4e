package glomers.workbench.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(LayersTest.IMPORT)
class CommandLineRulesTest {
  /** Any package may use picocli's colours. */
  private static final ArchRule PARSER_ONLY_IN_CLI =
      noClasses()
          .that()
          .resideOutsideOfPackage("..cli")
          .should()
          .dependOnClassesThat()
          .haveNameMatching("picocli\\.(?!CommandLine\\$Help\\$Ansi).*");

  private static final ArchRule NO_CYCLES =
      slices()
          .assignedFrom(new TopLevelClasses())
          .should()
          .beFreeOfCycles()
          .ignoreDependency(simpleNameEndingWith("Command"), simpleName("Glomers"));

  @Test
  void only_cli_uses_the_parser() {
    PARSER_ONLY_IN_CLI.check(LayersTest.CLASSES);
  }

  @Test
  void cli_has_no_cycle_except_between_glomers_and_its_commands() {
    NO_CYCLES.check(LayersTest.CLASSES);
  }

  /** Makes a slice of each class in {@code cli}, together with its nested classes. */
  private static final class TopLevelClasses implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      return type.getPackageName().endsWith(".cli")
          ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "the classes of cli";
    }
  }
}
