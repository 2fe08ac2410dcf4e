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
import com.tngtech.archunit.lang.ArchRule;
import glomers.architecture.planted.part3x.Clocks;
import glomers.architecture.planted.part3x.Effects;
import glomers.architecture.planted.part3x.Randomness;
import glomers.architecture.planted.part3x.Streams;
import glomers.architecture.planted.part3x.Threads;
import glomers.architecture.planted.part3x.Waits;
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
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

/**
 * Threads, time, randomness and IO come through the environment of a node, so that the same
 * compiled part runs as a process and simulated. This holds for the parts, and for the protocol and
 * the node on which they are built. The rules for the parts are stricter.
 */
class OwnNothingTest {
  private static final List<String> PARTS = List.of("part3*");
  private static final List<String> PROTOCOL_AND_NODE = List.of("common.protocol", "common.node");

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

  @Test
  void a_part_starts_no_thread() {
    assertForbidden(
        PARTS,
        THREADS.or(belongToAnyOf(CompletableFuture.class)),
        OwnNothingTest::usesAHiddenThread,
        Threads.class);
  }

  @Test
  void the_protocol_and_the_node_start_no_thread() {
    assertForbidden(PROTOCOL_AND_NODE, THREADS, OwnNothingTest::usesAHiddenThread, Threads.class);
  }

  @Test
  void neither_a_part_nor_the_protocol_and_the_node_sleep_or_wait() {
    DescribedPredicate<JavaClass> parking = belongToAnyOf(LockSupport.class);
    assertForbidden(PARTS, parking, OwnNothingTest::blocks, Waits.class);
    assertForbidden(PROTOCOL_AND_NODE, parking, OwnNothingTest::blocks, Waits.class);
  }

  @Test
  void a_part_reads_no_clock() {
    assertForbidden(
        PARTS, CLOCKS.or(belongToAnyOf(System.class)), OwnNothingTest::readsAClock, Clocks.class);
  }

  @Test
  void the_protocol_and_the_node_read_no_clock() {
    assertForbidden(PROTOCOL_AND_NODE, CLOCKS, OwnNothingTest::readsAClock, Clocks.class);
  }

  @Test
  void a_part_has_no_random_generator_of_its_own() {
    assertForbidden(PARTS, GENERATORS, OwnNothingTest::drawsAtRandom, Randomness.class);
  }

  @Test
  void the_protocol_and_the_node_have_no_random_generator_of_their_own() {
    assertForbidden(PROTOCOL_AND_NODE, GENERATORS, OwnNothingTest::drawsAtRandom, Randomness.class);
  }

  @Test
  void a_part_reads_and_writes_nothing_but_messages() {
    DescribedPredicate<JavaClass> io =
        resideInAnyPackage("java.io..", "java.net..", "java.nio..", "java.util.logging..")
            .or(belongToAnyOf(System.class, ProcessBuilder.class));
    assertForbidden(PARTS, io, access -> false, Streams.class);
    assertForbidden(PARTS, io, access -> false, Effects.class);
  }

  @Test
  void the_protocol_and_the_node_do_no_io() {
    DescribedPredicate<JavaClass> io =
        resideInAnyPackage("java.io..", "java.net..", "java.nio.channels..", "java.nio.file..")
            .and(not(belongToAnyOf(StringWriter.class, PrintWriter.class)));
    assertForbidden(PROTOCOL_AND_NODE, io, access -> false, Streams.class);
  }

  private interface Access {
    boolean isForbidden(JavaAccess<?> access);
  }

  private static void assertForbidden(
      List<String> packages,
      DescribedPredicate<JavaClass> types,
      Access access,
      Class<?> offenders) {
    for (String name : packages) {
      Workbook.assertHolds(rule(Workbook.ROOT + "." + name, types, access));
    }
    Workbook.assertReportsEach(rule(offenders.getPackageName(), types, access), offenders);
  }

  private static ArchRule rule(
      String packageName, DescribedPredicate<JavaClass> types, Access access) {
    return noClasses()
        .that()
        .resideInAPackage(packageName + "..")
        .should()
        .dependOnClassesThat(types)
        .orShould()
        .accessTargetWhere(describe("does so unseen", access::isForbidden));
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
