package glomers.workbench.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;

/** Checks the table against the JDK's own lists of its methods. */
class JdkTableTest {
  private static final Set<CallKind> SIMULATED =
      EnumSet.range(CallKind.SIMULATED, CallKind.SIMULATED_THREAD);

  private static List<JdkCall>
      api; // what a program can call in the packages that the table is about

  @BeforeAll
  static void listTheJdksMethods() throws Exception {
    Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
    try (Stream<Path> files = Files.walk(base.resolve("java"))) {
      api =
          files
              .map(file -> base.relativize(file).toString().replace('/', '.'))
              .filter(name ->
                  name.matches(
                      "java\\.(lang|util(\\.(concurrent|concurrent\\.locks|random))?|time(\\.chrono)?)\\.[A-Z][^.]*\\.class"))
              .<Class<?>>map(name -> JdkCall.classNamed(name.replace(".class", "")))
              .filter(type -> Modifier.isPublic(type.getModifiers()))
              .flatMap(type ->
                  Stream.concat(
                      Stream.of(type.getDeclaredConstructors()),
                      Stream.of(type.getDeclaredMethods())))
              .filter(it ->
                  (it.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                      && !it.isSynthetic())
              .map(JdkTableTest::call)
              .toList();
    }
  }

  @Test
  @EnabledOnJre(versions = 25, disabledReason = "a later JDK may have more methods")
  void each_method_of_a_closed_class_is_decided() {
    assertThat(api).filteredOn(it -> it.kind() == CallKind.UNDECIDED).isEmpty();
  }

  @Test
  void each_class_with_a_stand_in_is_closed() {
    assertThat(api.stream().map(it -> it.owner().getName())).containsAll(JdkTable.INSTANCE.closed);
    assertThat(JdkTable.INSTANCE.closed)
        .containsAll(Replacements.STAND_INS.keySet().stream().map(Class::getName).toList())
        .contains(
            Runtime.class.getName(), Clock.class.getName(), ThreadLocalRandom.class.getName());
  }

  @Test
  void a_method_or_an_overload_that_a_later_jdk_adds_is_refused() {
    assertThat(api)
        .filteredOn(it -> JdkTable.INSTANCE.closed.contains(it.owner().getName()))
        .isNotEmpty()
        .allMatch(it -> it.plus(Path.class).refusal().isPresent())
        .allMatch(it -> new JdkCall(it.owner(), "later", List.of(), false).refusal().isPresent());
  }

  @Test
  void what_the_table_calls_simulated_has_a_replacement() {
    assertThat(api).filteredOn(it -> SIMULATED.contains(it.kind()) && !isReplaced(it)).isEmpty();
  }

  @Test
  void the_table_knows_of_each_replacement() {
    assertThat(api)
        .filteredOn(it -> Replacements.method(it).isPresent())
        .filteredOn(it -> !SIMULATED.contains(it.kind()) && it.kind() != CallKind.WAITS)
        .filteredOn(it -> it.refusal().isEmpty())
        .isEmpty();
  }

  @Test
  void no_timeout_and_no_current_time_is_left_to_the_machine() {
    assertThat(api)
        .filteredOn(it -> it.kind().compareTo(CallKind.SIMULATED) < 0)
        .filteredOn(it -> !it.name().equals("getDelay"))
        .filteredOn(it -> !JdkTable.INSTANCE.closed.contains(it.owner().getName()))
        .filteredOn(it ->
            it.parameters().contains(TimeUnit.class.getName())
                || (it.name().matches("now|dateNow")
                    && !it.parameters().contains(Clock.class.getName())))
        .isEmpty();
  }

  private static boolean isReplaced(JdkCall call) {
    Class<?> standIn = Replacements.STAND_INS.get(call.owner());
    return call.owner() == ThreadLocalRandom.class
        || Replacements.method(call).or(() -> Replacements.omittedArgument(call)).isPresent()
        || (standIn != null
            && Stream.concat(
                    Stream.of(standIn.getConstructors()), Stream.of(standIn.getDeclaredMethods()))
                .anyMatch(it -> call(it).signature().equals(call.signature())));
  }

  private static JdkCall call(Executable method) {
    return new JdkCall(
        method.getDeclaringClass(),
        method instanceof Constructor ? "<init>" : method.getName(),
        Stream.of(method.getParameterTypes()).map(Class::getCanonicalName).toList(),
        Modifier.isStatic(method.getModifiers()));
  }
}
