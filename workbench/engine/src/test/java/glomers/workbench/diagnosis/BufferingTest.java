package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.executable.ProjectFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferingTest {
  private static final String SCRIPT = "#!/usr/bin/env python3\nimport json, replies\nprint(x)\n";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          a.py ~ print(json.dumps(reply))                                ~ NEVER_FLUSHED
          a.py ~ print(json.dumps(reply), flush=True)                    ~ UNKNOWN
          a.py ~ sys.stdout.write(line)                                  ~ NEVER_FLUSHED
          a.py ~ sys.stdout.reconfigure(line_buffering=True); print(x)   ~ UNKNOWN
          a.py ~ os.write(1, line); print(x)                             ~ UNKNOWN
          a.py ~ print(x, file=sys.stderr); node.run()                   ~ NONE
          a.rb ~ puts JSON.generate(reply)                               ~ NEVER_FLUSHED
          a.rb ~ $stdout.sync = true; puts x                             ~ UNKNOWN
          a.pl ~ print encode_json($reply)                               ~ NEVER_FLUSHED
          a.pl ~ $| = 1; print $x                                        ~ UNKNOWN
          a.go ~ import "sync"; out := bufio.NewWriter(os.Stdout)        ~ NEVER_FLUSHED
          a.go ~ fmt.Println(string(reply))                              ~ NONE
          a.go ~ out := bufio.NewWriter(os.Stdout); out.Flush()          ~ UNKNOWN
          a.rs ~ use std::sync::Mutex; let out = BufWriter::new(stdout); ~ NEVER_FLUSHED
          a.js ~ console.log(JSON.stringify(reply))                      ~ UNKNOWN
          """)
  void the_source_shows_what_becomes_of_the_output(String name, String line, Buffering expected)
      throws Exception {
    assertThat(Buffering.of(file(name, line), Map.of())).isEqualTo(expected);
  }

  @Test
  void a_script_needs_no_extension_and_only_what_it_imports_counts() throws Exception {
    Path script = file("my-node", SCRIPT);
    file("other.py", "print(x, flush=True)");
    file("Replies.java", "out.flush();");
    assertThat(Buffering.of(script, Map.of())).isEqualTo(Buffering.NEVER_FLUSHED);
    file("replies.py", "sys.stdout.flush()");
    assertThat(Buffering.of(script, Map.of())).isEqualTo(Buffering.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"1, UNKNOWN", "'', NEVER_FLUSHED"})
  void python_has_no_buffer_if_a_variable_says_so(String value, Buffering expected)
      throws Exception {
    assertThat(Buffering.of(file("a.py", SCRIPT), Map.of("PYTHONUNBUFFERED", value)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"latest.go, UNKNOWN", "main_test.go, NEVER_FLUSHED"})
  void a_compiled_program_has_its_source_beside_it_and_tests_do_not_count(
      String name, Buffering expected) throws Exception {
    Path program = new ProjectFiles(directory).program("node", 1);
    assertThat(Buffering.of(program, Map.of())).isEqualTo(Buffering.UNKNOWN);
    file("main.go", "out := bufio.NewWriter(os.Stdout)");
    file(name, "out.Flush()");
    assertThat(Buffering.of(program, Map.of())).isEqualTo(expected);
  }

  private Path file(String name, String text) throws IOException {
    return new ProjectFiles(directory).file(name, 1, text + "\n");
  }
}
