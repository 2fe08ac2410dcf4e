package glomers.workbench.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(LayersTest.IMPORT)
class DeterminismRulesTest {
  /** The packages that a simulation runs, or that examine its records. */
  private static final List<String> SIMULATED =
      List.of(
          "text",
          "scenario..",
          "finding",
          "loop",
          "message",
          "journal",
          "network",
          "service",
          "guard",
          "program",
          "cluster",
          "nemesis",
          "workload",
          "history",
          "checker",
          "run..",
          "values",
          "shrink",
          "trace",
          "game");

  /** The classes there that need what the rules forbid. */
  private static final List<String> EXCEPTIONS =
      List.of(
          "loop.EventLoop", // has a real clock, too
          "loop.HeapWatch", // ends a run that has filled the heap, from another thread
          "guard.ProgramGuard", // these five end a program's endless loop or blocking call
          "guard.CallWatchdog",
          "guard.ProgramHooks",
          "guard.StallDetector",
          "guard.Orders", // stands in for the JDK's maps and identity hashes
          "program.ProgramCompiler", // compiles on a thread, before a simulation begins
          "run.Sweep"); // runs seeds side by side

  /** The packages that run processes, or look at them. */
  private static final List<String> PROCESSES =
      List.of("machine", "program.executable", "diagnosis", "cluster.process");

  private static final DescribedPredicate<JavaAccess<?>> CLOCK =
      describe(
          "reads a clock",
          access ->
              is(access, System.class, "nanoTime", "currentTimeMillis")
                  || inPackage(access, "java.time") && access.getTarget().getName().equals("now"));

  private static final DescribedPredicate<JavaAccess<?>> THREAD =
      describe(
          "starts or looks at a thread",
          access ->
              (access.getTargetOwner().isEquivalentTo(Thread.class)
                      && !is(access, Thread.class, "currentThread", "interrupt"))
                  || access.getTargetOwner().isEquivalentTo(Executors.class)
                  || access.getTarget().getName().equals("parallelStream"));

  private static final DescribedPredicate<JavaAccess<?>> HASH_ORDER =
      describe(
          "makes a collection in the order of hashes",
          access ->
              is(access, HashMap.class, "<init>")
                  || is(access, HashSet.class, "<init>")
                  || is(access, Set.class, "copyOf")
                  || is(access, Map.class, "copyOf")
                  || is(access, Collectors.class, "toSet", "toMap"));

  private static final DescribedPredicate<JavaAccess<?>> CHANCE =
      describe(
          "draws random numbers that have no seed",
          access ->
              is(access, Math.class, "random")
                  || is(access, RandomGenerator.class, "getDefault", "of")
                  || access.getTargetOwner().isAssignableTo(Random.class)
                  || access.getTargetOwner().isEquivalentTo(ThreadLocalRandom.class)
                  || is(access, System.class, "identityHashCode")
                  || access.getTarget().getName().equals("randomUUID"));

  private static final DescribedPredicate<JavaAccess<?>> PROCESS =
      describe(
          "starts or looks at a process",
          access ->
              Stream.of(ProcessBuilder.class, Process.class, ProcessHandle.class)
                      .anyMatch(access.getTargetOwner()::isEquivalentTo)
                  || is(access, Runtime.class, "exec")
                  || PROCESSES.stream()
                      .anyMatch(name -> inPackage(access, "glomers.workbench." + name)));

  @Test
  void simulated_packages_read_no_clock() {
    assertRule(CLOCK);
  }

  @Test
  void simulated_packages_know_no_thread() {
    assertRule(THREAD);
  }

  @Test
  void simulated_packages_have_no_collection_in_hash_order() {
    assertRule(HASH_ORDER);
  }

  @Test
  void simulated_packages_draw_no_random_number_without_a_seed() {
    assertRule(CHANCE);
  }

  @Test
  void simulated_packages_know_no_process() {
    assertRule(PROCESS);
  }

  private static void assertRule(DescribedPredicate<JavaAccess<?>> forbidden) {
    String root = "glomers.workbench";
    String[] packages = SIMULATED.stream().map(name -> root + "." + name).toArray(String[]::new);
    String exceptions = root + "\\.(" + String.join("|", EXCEPTIONS) + ")(\\$.*)?";
    noClasses()
        .that()
        .resideInAnyPackage(packages)
        .and()
        .haveNameNotMatching(exceptions)
        .should()
        .accessTargetWhere(forbidden)
        .check(LayersTest.CLASSES);
  }

  private static boolean is(JavaAccess<?> access, Class<?> owner, String... names) {
    return access.getTargetOwner().isEquivalentTo(owner)
        && Arrays.asList(names).contains(access.getTarget().getName());
  }

  private static boolean inPackage(JavaAccess<?> access, String name) {
    return access.getTargetOwner().getPackageName().startsWith(name);
  }
}
