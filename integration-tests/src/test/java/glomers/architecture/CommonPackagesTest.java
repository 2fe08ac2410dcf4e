package glomers.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.lang.ArchRule;
import glomers.architecture.planted.common.Outward;
import glomers.architecture.planted.common.node.Disorder;
import glomers.architecture.planted.common.node.Json;
import org.junit.jupiter.api.Test;

/** How the packages of {@code common} depend on each other, on libraries and on other modules. */
class CommonPackagesTest {
  private static final String ROOT = Workbook.ROOT + ".common";
  private static final String PLANTED_ROOT = Workbook.PLANTED_ROOT + ".common";

  @Test
  void io_and_testing_depend_on_node_and_node_depends_on_protocol() {
    Workbook.assertHolds(order(ROOT));
    Workbook.assertReportsEach(
        order(PLANTED_ROOT), glomers.architecture.planted.common.protocol.Disorder.class);
    Workbook.assertReportsEach(order(PLANTED_ROOT), Disorder.class);
    Workbook.assertReportsEach(
        order(PLANTED_ROOT), glomers.architecture.planted.common.io.Disorder.class);
    Workbook.assertReportsEach(
        order(PLANTED_ROOT), glomers.architecture.planted.common.testing.Disorder.class);
  }

  @Test
  void packages_have_no_dependency_cycle() {
    Workbook.assertHolds(noCycles(ROOT));
    Workbook.assertReportsEach(noCycles(PLANTED_ROOT), Disorder.class);
  }

  @Test
  void only_the_protocol_uses_json() {
    Workbook.assertHolds(jsonOnlyInProtocol(ROOT));
    Workbook.assertReportsEach(jsonOnlyInProtocol(PLANTED_ROOT), Json.class);
  }

  @Test
  void common_depends_on_no_other_module() {
    Workbook.assertHolds(noOtherModule(ROOT));
    Workbook.assertReportsEach(noOtherModule(PLANTED_ROOT), Outward.class);
  }

  private static ArchRule order(String root) {
    return layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("protocol")
        .definedBy(root + ".protocol..")
        .layer("node")
        .definedBy(root + ".node..")
        .layer("io")
        .definedBy(root + ".io..")
        .layer("testing")
        .definedBy(root + ".testing..")
        .whereLayer("protocol")
        .mayNotAccessAnyLayer()
        .whereLayer("node")
        .mayOnlyAccessLayers("protocol")
        .whereLayer("io")
        .mayOnlyAccessLayers("protocol", "node")
        .whereLayer("testing")
        .mayOnlyAccessLayers("protocol", "node");
  }

  private static ArchRule noCycles(String root) {
    return slices().matching(root + ".(*)..").should().beFreeOfCycles();
  }

  private static ArchRule jsonOnlyInProtocol(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .and()
        .resideOutsideOfPackage(root + ".protocol..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.fasterxml.jackson..", "tools.jackson..");
  }

  private static ArchRule noOtherModule(String root) {
    return classes()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(root + "..", "java..", "com.fasterxml.jackson..", "tools.jackson..");
  }
}
