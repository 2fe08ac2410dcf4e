package glomers.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Threads, time, randomness and IO come through the environment of a node, so that the same
 * compiled part runs as a process and simulated. This holds for the parts, and for the protocol and
 * the node on which they are built. The rules for the parts are stricter.
 */
@ResourceLock(Workbook.IMPORT)
class OwnNothingTest {
  private static final List<String> ALL = List.of("part3*", "common.protocol", "common.node");

  private static final DescribedPredicate<JavaClass> THREADS =
      assignableTo(Thread.class)
          .or(assignableTo(Executor.class))
          .or(assignableTo(ForkJoinTask.class))
          .or(belongToAnyOf(Executors.class, Timer.class));

  private static final DescribedPredicate<JavaClass> CLOCKS =
      assignableTo(InstantSource.class)
          .or(assignableTo(Date.class))
          .or(assignableTo(Calendar.class))
          .or(resideInAnyPackage("java.lang.management.."));

  private static final DescribedPredicate<JavaClass> GENERATORS =
      assignableTo(Random.class)
          .or(belongToAnyOf(SplittableRandom.class, RandomGeneratorFactory.class));

  private static final DescribedPredicate<JavaClass> IO =
      resideInAnyPackage("java.io..", "java.net..", "java.nio.channels..", "java.nio.file..");

  @Test
  void they_start_no_thread() {
    assertForbidden(ALL, THREADS, OwnNothingTest::usesAHiddenThread);
  }

  @Test
  void they_neither_sleep_nor_wait() {
    assertForbidden(ALL, belongToAnyOf(LockSupport.class), OwnNothingTest::blocks);
  }

  @Test
  void they_read_no_clock() {
    assertForbidden(ALL, CLOCKS, OwnNothingTest::readsAClock);
  }

  @Test
  void they_have_no_random_generator_of_their_own() {
    assertForbidden(ALL, GENERATORS, OwnNothingTest::drawsAtRandom);
  }

  @Test
  void they_do_no_io() {
    assertForbidden(
        ALL, IO.and(not(belongToAnyOf(StringWriter.class, PrintWriter.class))), access -> false);
  }

  @Test
  void a_part_does_not_even_use_the_classes_that_lead_there() {
    assertForbidden(
        List.of("part3*"),
        IO.or(resideInAnyPackage("java.nio..", "java.util.logging.."))
            .or(belongToAnyOf(System.class, ProcessBuilder.class, CompletableFuture.class)),
        access -> false);
  }

  private static void assertForbidden(
      List<String> packages, DescribedPredicate<JavaClass> types, Predicate<JavaAccess<?>> access) {
    for (String name : packages) {
      noClasses()
          .that()
          .resideInAPackage("glomers." + name + "..")
          .should()
          .dependOnClassesThat(types)
          .orShould()
          .accessTargetWhere(describe("does so unseen", access))
          .check(Workbook.CLASSES);
    }
  }

  private static boolean usesAHiddenThread(JavaAccess<?> access) {
    String name = access.getTarget().getName();
    JavaClass owner = access.getTargetOwner();
    return name.startsWith("parallel")
        || owner.isAssignableTo(CompletionStage.class) && name.endsWith("Async")
        || owner.isAssignableTo(CompletableFuture.class)
            && Set.of("orTimeout", "completeOnTimeout").contains(name);
  }

  /** The JDK's methods that block can be interrupted, unless their names say otherwise. */
  private static boolean blocks(JavaAccess<?> access) {
    return access.getTarget().getName().endsWith("Uninterruptibly")
        || access.getTarget() instanceof CodeUnitAccessTarget method
            && method.getThrowsClause().containsType(InterruptedException.class);
  }

  private static boolean readsAClock(JavaAccess<?> access) {
    String name = access.getTarget().getName();
    JavaClass owner = access.getTargetOwner();
    return owner.isEquivalentTo(System.class)
            && Set.of("nanoTime", "currentTimeMillis").contains(name)
        || owner.getPackageName().startsWith("java.time") && name.matches("now|dateNow");
  }

  private static boolean drawsAtRandom(JavaAccess<?> access) {
    String name = access.getTarget().getName();
    JavaClass owner = access.getTargetOwner();
    return owner.isEquivalentTo(RandomGenerator.class) && Set.of("of", "getDefault").contains(name)
        || owner.getPackageName().startsWith("java.")
            && Set.of("random", "randomUUID", "shuffle").contains(name);
  }
}
