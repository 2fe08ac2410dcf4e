package glomers.docs;

import static glomers.docs.Shell.SHORT_RUN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;
import static org.junit.platform.commons.support.ReflectionSupport.invokeMethod;

import glomers.acceptance.CommandRun;
import glomers.workbench.guard.StandardStreams;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs the retry storm's test in a learner's project. The outputs of chapter 9 come from its own
 * commands. For other programs, the test runs in this JVM, because Maven would take ten times as
 * long.
 */
@Tag("slow")
class RetryStormIT {
  private static final String KIND = "text storm ";
  private static final String PROGRAM = "main/java/broadcast/BroadcastNode.java";
  private static final String TEST = "test/java/broadcast/RetryStormTest.java";
  private static final Pattern QUEUE = Pattern.compile("(\\d+) messages in n1's queue");

  @TempDir Path directory;

  static Stream<Fence> outputs() throws IOException {
    return Fence.of(Page.named("alternatives")).stream().filter(it -> it.info().startsWith(KIND));
  }

  @ParameterizedTest
  @MethodSource("outputs")
  void the_test_prints_what_the_page_shows_and_passes_only_if_the_queue_empties(Fence shown)
      throws Exception {
    String script = outputs().findFirst().flatMap(Fence::previous).orElseThrow().text().strip();
    Shell shell = Shell.in(directory, Optional.empty());
    Path launcher = directory.resolve("glomers");
    Files.delete(launcher); // only the real launcher gives a project its library
    Files.createSymbolicLink(launcher, PagesTest.HOME.resolve("glomers"));
    String printed =
        shell.run(
            "export '%s'\n".formatted(SHORT_RUN)
                + script.replace("my-3c", shown.info().substring(KIND.length()))
                + " -o -B");
    assertThat(printed).as(shown.place(0)).contains(shown.text());
    if (queue(shown.text()).contains(0)) {
      assertThat(printed).doesNotContain("ERROR");
    } else {
      assertThat(printed).contains("n1 has not caught up");
    }
  }

  @Test
  void a_program_that_sends_nothing_fails_although_the_queue_is_empty() throws Exception {
    copy("3a");
    assertThat(runTest()).contains("values that reached n1 ==> expected: <1000> but was: <0>");
  }

  @Test
  void backoff_with_one_interval_for_all_values_fails_although_the_peer_catches_up()
      throws Exception {
    copy("3c-backoff");
    replace(PROGRAM, "private Node node;", "private Node node; long shared = 500;");
    replace(PROGRAM, "long wait =", "intervalMillis = shared; long wait =");
    replace(PROGRAM, "long next =", "long next = shared =");
    assertThat(runTest()).contains("30 s:     0 messages", "a new value is not retried");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "no cap, 3c-backoff, = 8_000, = Integer.MAX_VALUE, n0 did not try for 10 s",
    "no growth, 3c, ofMillis(500), ofMillis(2000), n0 still sends too often",
    "one quick retry, 3c-backoff, 2 * interval, 16 * interval, a new value is not retried twice",
    "a late first try, 3c-batch, ofSeconds(1);, ofSeconds(2);, a new value is not retried"
  })
  void wrong_intervals_fail_although_the_peer_catches_up(
      String mistake, String program, String right, String wrong, String message) throws Exception {
    copy(program);
    replace(PROGRAM, right, wrong);
    assertThat(runTest()).contains("30 s:     0 messages", message);
  }

  @Test
  void with_batches_the_peer_wakes_up_to_few_messages() throws Exception {
    copy("3c-batch");
    String printed = runTest();
    assertThat(queue(printed)).containsExactly(4, 9, 14, 0, 0, 0);
    assertThat(printed).doesNotContain("ERROR");
  }

  @ParameterizedTest
  @CsvSource({"15, 60, false", "120, 240, true"})
  void a_timeout_of_a_minute_only_moves_the_limit(int frozen, int total, boolean isStorm)
      throws Exception {
    copy("3c");
    replace(PROGRAM, "ofSeconds(10)", "ofSeconds(60)");
    replace(TEST, "FROZEN_SECONDS = 15", "FROZEN_SECONDS = " + frozen);
    replace(TEST, "TOTAL_SECONDS = 30", "TOTAL_SECONDS = " + total);
    List<Integer> queue = queue(runTest());
    assertThat(queue).hasSize(total / 5);
    if (isStorm) {
      assertThat(queue).isSorted().doesNotHaveDuplicates();
    } else {
      assertThat(queue).endsWith(0);
    }
  }

  private void copy(String program) throws Exception {
    assertThat(CommandRun.of(directory, "new", "3c", "my-backoff", "--from", program).status())
        .isZero();
    Files.copy(PagesTest.HOME.resolve("docs/experiments/RetryStormTest.java"), source(TEST));
  }

  private Path source(String file) {
    return directory.resolve("my-backoff/src").resolve(file);
  }

  private void replace(String file, String text, String replacement) throws IOException {
    Path path = source(file);
    assertThat(path).content().contains(text);
    Files.writeString(path, Files.readString(path).replace(text, replacement));
  }

  /** Compiles and runs the test, and returns what it prints, followed by its failures. */
  private String runTest() throws Exception {
    String[] arguments = {
      "-proc:none", "-d", "" + directory, "" + source(PROGRAM), "" + source(TEST)
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      Class<?> test = loader.loadClass("broadcast.RetryStormTest");
      for (Method method : findAnnotatedMethods(test, Test.class, TOP_DOWN)) {
        try {
          StandardStreams.capture(
              printed, printed, () -> invokeMethod(method, ReflectionSupport.newInstance(test)));
        } catch (AssertionError e) {
          printed.writeBytes(("ERROR " + e.getMessage() + "\n").getBytes(UTF_8));
        }
      }
    }
    return printed.toString(UTF_8);
  }

  private static List<Integer> queue(String printed) {
    return QUEUE.matcher(printed).results().map(it -> Integer.valueOf(it.group(1))).toList();
  }
}
