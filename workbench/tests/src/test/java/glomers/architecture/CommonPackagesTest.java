package glomers.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** How the packages of {@code common} depend on each other, on libraries and on other modules. */
@ResourceLock(Workbook.IMPORT)
class CommonPackagesTest {

  @Test
  void io_and_testing_depend_on_node_and_node_depends_on_protocol() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("protocol")
        .definedBy("glomers.common.protocol..")
        .layer("node")
        .definedBy("glomers.common.node..")
        .layer("io")
        .definedBy("glomers.common.io..")
        .layer("testing")
        .definedBy("glomers.common.testing..")
        .whereLayer("protocol")
        .mayNotAccessAnyLayer()
        .whereLayer("node")
        .mayOnlyAccessLayers("protocol")
        .whereLayer("io")
        .mayOnlyAccessLayers("protocol", "node")
        .whereLayer("testing")
        .mayOnlyAccessLayers("protocol", "node")
        .check(Workbook.CLASSES);
  }

  @Test
  void packages_have_no_dependency_cycle() {
    slices().matching("glomers.common.(*)..").should().beFreeOfCycles().check(Workbook.CLASSES);
  }

  @Test
  void only_the_protocol_uses_json() {
    noClasses()
        .that()
        .resideInAPackage("glomers.common..")
        .and()
        .resideOutsideOfPackage("glomers.common.protocol..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.fasterxml.jackson..", "tools.jackson..")
        .check(Workbook.CLASSES);
  }

  @Test
  void common_depends_on_no_other_module() {
    classes()
        .that()
        .resideInAPackage("glomers.common..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "glomers.common..", "java..", "com.fasterxml.jackson..", "tools.jackson..")
        .check(Workbook.CLASSES);
  }
}
