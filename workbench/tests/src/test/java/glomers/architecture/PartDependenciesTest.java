package glomers.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(Workbook.IMPORT)
class PartDependenciesTest {

  @Test
  void a_part_knows_the_node_and_the_protocol_and_java_and_nothing_else() {
    classes()
        .that()
        .resideInAPackage("glomers.part3*..")
        .and()
        .doNotHaveSimpleName("Main")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "glomers.part3*..", "glomers.common.node..", "glomers.common.protocol..", "java..")
        .check(Workbook.CLASSES);
  }

  @Test
  void the_main_class_of_a_part_knows_how_a_process_is_run_as_well_and_nothing_else() {
    classes()
        .that()
        .resideInAPackage("glomers.part3*..")
        .and()
        .haveNameMatching(".*\\.Main(\\$.*)?")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "glomers.part3*..",
            "glomers.common.io..",
            "glomers.common.node..",
            "glomers.common.protocol..",
            "java..")
        .check(Workbook.CLASSES);
  }
}
