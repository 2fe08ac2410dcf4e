package glomers.workbench.architecture;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(LayersTest.IMPORT)
class LayersTest {
  /** The lock with which tests wait for {@link #CLASSES}, so that other tests can run meanwhile. */
  static final String IMPORT = "import";

  /**
   * From the lowest layer to the highest. Packages on one line don't depend on each other. A nested
   * package is a layer of its own.
   */
  private static final List<List<String>> LAYERS =
      List.of(
          List.of("text"),
          List.of("scenario"),
          List.of("scenario.file"),
          List.of("finding"),
          List.of("loop"),
          List.of("message"),
          List.of("journal"),
          List.of("network"),
          List.of("service"),
          List.of("guard"),
          List.of("concurrent"),
          List.of("machine"),
          List.of("program"),
          List.of("program.executable"),
          List.of("cluster"),
          List.of("cluster.process"),
          List.of("diagnosis"),
          List.of("nemesis", "workload"),
          List.of("history"),
          List.of("checker"),
          List.of("run.watch"),
          List.of("run.storm"),
          List.of("run"),
          List.of("instrumentation"),
          List.of("threads"),
          List.of("threads.races"),
          List.of("threads.interleaving"),
          List.of("values"),
          List.of("shrink"),
          List.of("trace"),
          List.of("game"),
          List.of("report"),
          List.of("page"),
          List.of("project"),
          List.of("learn.steps"),
          List.of("learn"),
          List.of("learn.watch"),
          List.of("bench"),
          List.of("console"),
          List.of("play"),
          List.of("simulate", "compare", "analyze.history"),
          List.of("analyze.maelstrom"),
          List.of("analyze"),
          List.of("cli"));

  private static final String ROOT = "glomers.workbench";

  static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages(ROOT);

  @Test
  void a_package_depends_only_on_packages_of_lower_layers() {
    layers().check(CLASSES);
  }

  @Test
  void every_package_has_its_layer() {
    List<String> known = LAYERS.stream().flatMap(List::stream).toList();
    assertThat(CLASSES)
        .extracting(type -> type.getPackageName().substring(ROOT.length() + 1))
        .allSatisfy(name -> assertThat(known).contains(name));
  }

  @Test
  void the_map_in_the_readme_lists_the_layers_in_this_order() throws Exception {
    String page = Files.readString(Path.of("../README.md"));
    int end = -1;
    for (List<String> layer : LAYERS) {
      for (String name : layer) {
        int next = page.indexOf("\n| `" + name + "` |", end);
        assertThat(next).as("the row of %s, after those of lower layers", name).isPositive();
        end = next;
      }
    }
  }

  private static LayeredArchitecture layers() {
    LayeredArchitecture rule = layeredArchitecture().consideringOnlyDependenciesInLayers();
    List<String> lower = new ArrayList<>();
    for (List<String> layer : LAYERS) {
      for (String name : layer) {
        rule = rule.layer(name).definedBy(ROOT + "." + name);
      }
    }
    for (List<String> layer : LAYERS) {
      for (String name : layer) {
        rule =
            lower.isEmpty()
                ? rule.whereLayer(name).mayNotAccessAnyLayer()
                : rule.whereLayer(name).mayOnlyAccessLayers(lower.toArray(String[]::new));
      }
      lower.addAll(layer);
    }
    return rule;
  }
}
