package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.docs.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code docs/grade.sh} with a small script in place of the workbench. It hides the temporary
 * directories, so the workbook is elsewhere.
 */
@Tag("slow")
class GradeScriptTest {
  /** Prints its arguments, and which of its streams, and {@code /dev/tty}, are a terminal. */
  private static final String WORKBENCH =
      """
      #!/bin/sh
      [ "$1" != --version ] || exit 0
      terminals=
      for stream in 0 1 2; do [ ! -t $stream ] || terminals="$terminals $stream"; done
      (: </dev/tty) 2>/dev/null && terminals="$terminals tty"
      printf '{"status": "passed", "arguments": "%s", "terminals": "%s"}\\n' "$*" "$terminals"
      """;

  @TempDir private Path submissions;

  @TempDir(factory = InTarget.class)
  private Path home;

  private static final class InTarget implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      Path target = Files.createDirectories(Path.of("target")).toAbsolutePath();
      return Files.createTempDirectory(target, "grade");
    }
  }

  /** What the script printed, and its exit status. */
  private record Grade(JsonNode json, int status) {
    String text(String key) {
      return json.get(key).asString();
    }
  }

  @BeforeEach
  void make_a_workbook() throws Exception {
    Shell.assumeRuns("unshare --version");
    Shell.assumeRuns("setpriv --version");
    Shell.assumeRuns("script -qec true /dev/null");
    assumeTrue(
        Stream.of("/tmp", "/var/tmp", "/dev/shm").noneMatch(Part.HOME::startsWith),
        "the workbook must not be in a directory that the script hides");
    Files.createDirectory(home.resolve("docs"));
    Path script = Part.HOME.resolve("docs/grade.sh");
    assertThat(script).isExecutable();
    Executables.make(Files.copy(script, home.resolve("docs/grade.sh")));
    workbench(WORKBENCH);
    Files.createDirectories(submissions.resolve("anna/3a"));
  }

  @Test
  void a_submission_that_has_the_name_of_a_part_is_not_taken_for_the_part() throws Exception {
    assumeNamespaces();
    Grade grade = grade("anna/3a", "3b", "root");
    assertThat(grade.text("arguments")).isEqualTo("learn ./3a --challenge 3b --once --json");
    assertThat(grade.status).isZero();
  }

  @Test
  void further_arguments_are_passed_on_to_learn() throws Exception {
    assumeNamespaces();
    assertThat(grade("anna/3a", "3b", "root", "--real", "--", "a  *").text("arguments"))
        .isEqualTo("learn ./3a --challenge 3b --once --json --real -- a  *");
  }

  @Test
  void a_submission_may_have_a_name_like_an_option() throws Exception {
    assumeNamespaces();
    Files.createDirectory(submissions.resolve("-c"));
    assertThat(grade("-c", "3a", "root").text("arguments")).startsWith("learn ./-c --challenge");
  }

  @Test
  void the_teachers_cdpath_changes_nothing() throws Exception {
    assumeNamespaces();
    assertThat(grade(List.of("env", "CDPATH=.:/tmp"), "anna/3a", "3a", "root").text("status"))
        .isEqualTo("passed");
  }

  @Test
  void a_submission_gets_no_terminal() throws Exception {
    assumeNamespaces();
    assertThat(grade("anna/3a", "3a", "root").text("terminals")).isEmpty();
  }

  @Test
  void a_submission_that_ends_the_workbench_fails() throws Exception {
    assumeNamespaces();
    workbench("#!/bin/sh\n[ \"$1\" = --version ] || exit 137\n");
    Grade grade = grade("anna/3a", "3a", "root");
    assertThat(grade.text("status")).isEqualTo("failed");
    assertThat(grade.text("reason")).endsWith("exit status 137");
    assertThat(grade.status).isZero();
  }

  @Test
  void a_user_that_does_not_exist_is_no_fault_of_the_student() throws Exception {
    assumeNamespaces();
    assertNotGraded(grade("anna/3a", "3a", "no-such-user"), "no-such-user");
  }

  @Test
  void a_workbook_that_the_user_may_not_read_is_no_fault_of_the_student() throws Exception {
    assumeNamespaces();
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
    assertNotGraded(grade("anna/3a", "3a", "nobody"), "ermission denied");
  }

  @Test
  void a_teacher_who_may_not_contain_the_program_grades_nothing() throws Exception {
    List<String> command =
        mayUnshare() ? List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all") : List.of();
    assertNotGraded(grade(command, "anna/3a", "3a", "nobody"), "unshare");
  }

  @Test
  void a_mistake_in_the_command_is_no_fault_of_the_student() throws Exception {
    assumeNamespaces();
    assertNotGraded(grade("berta", "3a", "root"), "berta");
    workbench(
        "#!/bin/sh\n[ \"$1\" != --version ] || exec echo 1.0\necho no \\\"9z\\\" >&2; exit 254\n");
    Grade wrong = grade("anna/3a", "9z", "root");
    assertNotGraded(wrong, "no \"9z\"");
    assertThat(wrong.text("reason")).doesNotContain("1.0");
  }

  private static void assertNotGraded(Grade grade, String reason) {
    assertThat(grade.text("status")).isEqualTo("not-graded");
    assertThat(grade.text("reason")).contains(reason);
    assertThat(grade.status).isEqualTo(1);
  }

  private void workbench(String script) throws IOException {
    Files.writeString(home.resolve("glomers"), script);
    Executables.make(home.resolve("glomers"));
  }

  private static void assumeNamespaces() throws Exception {
    assumeTrue(mayUnshare(), "it needs root, and a system that allows unshare");
  }

  private static boolean mayUnshare() throws Exception {
    Process trial =
        new ProcessBuilder("unshare", "--mount", "--net", "--pid", "--fork", "--mount-proc", "true")
            .redirectError(Redirect.DISCARD)
            .start();
    return trial.waitFor() == 0;
  }

  private Grade grade(String... arguments) throws Exception {
    return grade(List.of(), arguments);
  }

  /** Grades at a terminal, which the submission could reach. */
  private Grade grade(List<String> before, String... arguments) throws Exception {
    List<String> words = new ArrayList<>(before);
    words.add(home.resolve("docs/grade.sh").toString());
    words.addAll(List.of(arguments));
    Path out = submissions.resolve("out");
    Process process =
        new ProcessBuilder(
                "script", "-qec", "'" + String.join("' '", words) + "' >'" + out + "'", "/dev/null")
            .directory(submissions.toFile())
            .redirectErrorStream(true)
            .start();
    process.getOutputStream().close();
    process.getInputStream().transferTo(OutputStream.nullOutputStream());
    int status = process.waitFor();
    return new Grade(JsonMapper.shared().readTree(Files.readString(out)), status);
  }
}
