package glomers.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows how surely the tests of races fail: each runs with a lock or an order taken away. */
@Tag("slow")
class PlantedRacesTest {
  private static final Path SOURCES = Path.of("src/main/java/glomers/common");
  private static final int RUNS = 100;
  private static final int EXPECTED = 95;

  @ParameterizedTest(name = "{2}: {0} has {1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          io/StripedExecutor | newSingleThreadExecutor( -> newFixedThreadPool(2,  | io.StripedExecutorTest#tasks_of_one_key_run_in_order_and_one_at_a_time
          io/StripedExecutor | key.hashCode() -> (int) System.nanoTime() | io.StripedExecutorTest#tasks_of_one_key_run_in_order_and_one_at_a_time
          io/LineWriter | buffer.write('\\n'); -> lock.unlock(); lock.lock(); buffer.write('\\n'); | io.LineWriterTest#lines_of_many_threads_stay_whole_and_in_order_and_none_from_before_the_end_is_lost
          io/LineWriter | lines = buffer; -> lines = buffer; lock.unlock(); buffer = new ByteArrayOutputStream(); lock.lock(); | io.LineWriterTest#lines_of_many_threads_stay_whole_and_in_order_and_none_from_before_the_end_is_lost
          io/LineWriter | lines.size() > 0; -> lines.size() > 0 && !closed; | io.StdioNodeTest#what_was_read_before_the_end_of_the_input_is_handled_and_the_replies_are_written
          io/StdioNode | out.close(); -> ; | io.StdioNodeTest#what_was_read_before_the_end_of_the_input_is_handled_and_the_replies_are_written
          io/StdioNode | stripes.close( -> List.of(); // | io.StdioNodeTest#what_was_read_before_the_end_of_the_input_is_handled_and_the_replies_are_written
          """)
  void a_planted_race_is_caught(String file, String change, String test, @TempDir Path classes)
      throws Exception {
    String[] texts = change.split(" -> ", -1);
    compile(file, texts[0], texts[1], classes);
    List<URL> path = new ArrayList<>(List.of(classes.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    int caught = 0;
    try (URLClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      String[] names = test.split("#", -1);
      Class<?> type = loader.loadClass("glomers.common." + names[0]);
      for (int i = 0; i < RUNS; i++) {
        caught += fails(type, names[1]) ? 1 : 0;
      }
    }
    System.out.printf("%s, %s: caught in %s of %s runs%n", file, change, caught, RUNS);
    assertThat(caught).as("runs that caught %s", change).isGreaterThanOrEqualTo(EXPECTED);
  }

  private static void compile(String file, String from, String to, Path classes)
      throws IOException {
    String source = Files.readString(SOURCES.resolve(file + ".java"));
    assertThat(source).contains(from);
    Path changed = classes.resolve(Path.of(file).getFileName() + ".java");
    Files.writeString(changed, source.replace(from, to));
    String classPath = System.getProperty("java.class.path");
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-cp", classPath, "-d", "" + classes, "" + changed);
    assertThat(status).isZero();
  }

  private static boolean fails(Class<?> type, String name) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    Method method = type.getDeclaredMethod(name);
    method.setAccessible(true);
    try {
      method.invoke(constructor.newInstance());
      return false;
    } catch (InvocationTargetException e) {
      return true;
    }
  }
}
