package glomers.part3a;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

/** ArchUnit reads this part's compiled classes, and names each line that breaks the rule. */
class IndependenceTest {
  private static final String THIS_PART = Main.class.getPackageName() + "..";

  @Test
  void this_part_uses_no_other_part() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAPackage("glomers.part*..").and(resideOutsideOfPackage(THIS_PART)))
        .because("each part must stand on its own")
        .check(new ClassFileImporter().importPackagesOf(Main.class));
  }
}
