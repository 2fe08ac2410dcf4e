package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferingTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          a.py ~ print(json.dumps(reply)) ~ true
          a.py ~ print(json.dumps(reply), flush=True) ~ false
          a.py ~ sys.stdout.write(line) ~ true
          a.py ~ sys.stdout.reconfigure(line_buffering=True); print(x) ~ false
          a.py ~ os.write(1, line); print(x) ~ false
          a.py ~ print(x, file=sys.stderr); node.run() ~ false
          a.rb ~ puts JSON.generate(reply) ~ true
          a.rb ~ $stdout.sync = true; puts x ~ false
          a.pl ~ print encode_json($reply) ~ true
          a.pl ~ $| = 1; print $x ~ false
          a.go ~ out := bufio.NewWriter(os.Stdout) ~ true
          a.go ~ fmt.Println(string(reply)) ~ false
          a.go ~ out := bufio.NewWriter(os.Stdout); out.Flush() ~ false
          a.js ~ console.log(JSON.stringify(reply)) ~ false
          """)
  void the_source_shows_whether_a_program_never_flushes(String name, String line, boolean never)
      throws Exception {
    Path source = new ProjectFiles(directory).file(name, 1, line + "\n");
    assertThat(Buffering.isNeverFlushed(source, Map.of())).isEqualTo(never);
  }

  @ParameterizedTest
  @CsvSource({
    "a.go, fmt.Println(string(reply)), true",
    "a.go, out := bufio.NewWriter(os.Stdout), false",
    "a.js, console.log(reply), false"
  })
  void the_source_shows_whether_a_program_can_have_a_buffer(String name, String line, boolean never)
      throws Exception {
    Path source = new ProjectFiles(directory).file(name, 1, line + "\n");
    assertThat(Buffering.isNeverBuffered(source)).isEqualTo(never);
  }

  @Test
  void python_has_no_buffer_if_a_variable_says_so() throws Exception {
    Path source = new ProjectFiles(directory).file("a.py", 1, "print(json.dumps(reply))\n");
    assertThat(Buffering.isNeverFlushed(source, Map.of("PYTHONUNBUFFERED", "1"))).isFalse();
    assertThat(Buffering.isNeverFlushed(source, Map.of("PYTHONUNBUFFERED", ""))).isTrue();
  }

  @Test
  void a_compiled_program_has_its_source_beside_it_or_is_not_accused() throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    Path program = project.program("node", 1);
    assertThat(Buffering.isNeverFlushed(program)).isFalse();
    project.file("node.c", 1, "int main() { printf(\"{}\\n\"); }");
    assertThat(Buffering.isNeverFlushed(program)).isTrue();
    project.file("output.c", 1, "void send() { fflush(stdout); }");
    assertThat(Buffering.isNeverFlushed(program)).isFalse();
  }
}
