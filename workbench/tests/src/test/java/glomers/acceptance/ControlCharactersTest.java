package glomers.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.cli.Glomers;
import glomers.workbench.program.RepeatCommand;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An escape code in the name of a project reaches neither the terminal nor a picture. */
class ControlCharactersTest {
  private static final String NAME = "it's\033[31mred\\";

  @TempDir private Path directory;

  @Tag("slow")
  @Test
  void every_command_escapes_the_name() throws Exception {
    run("new 3c @ --from 3b");
    for (String command :
        List.of(
            "new --update @",
            "simulate @ --seed 1 --shrink --store @/store",
            "analyze @/store/latest",
            "simulate @ --seeds 2 --store @/store",
            "simulate @ --races",
            "learn @ --once",
            "compare @ --seeds 2",
            "maelstrom @ --dry-run")) {
      run(command);
    }
    Files.writeString(directory.resolve(NAME).resolve("src/main/java/Broken.java"), "class {");
    run("learn @ --once");
    try (Stream<Path> files = Files.walk(directory)) {
      List<Path> pictures = files.filter(it -> it.toString().endsWith(".svg")).toList();
      assertThat(pictures).isNotEmpty();
      for (Path picture : pictures) {
        DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(picture.toFile());
      }
    }
  }

  @Test
  void a_printed_command_still_names_the_directory() throws Exception {
    String word = RepeatCommand.quoted(NAME + "\tabc");
    Process shell = new ProcessBuilder("bash", "-c", "printf %s " + word).start();
    assertThat(word).doesNotContainPattern("\\p{Cntrl}");
    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo(NAME + "\tabc");
  }

  /** Runs a command in which {@code @} stands for the project. */
  private void run(String command) throws Exception {
    String[] args =
        Stream.of(command.split(" ")).map(it -> it.replace("@", NAME)).toArray(String[]::new);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(Glomers.run(directory, out, out, args)).as("%s: %s", command, out).isIn(0, 1);
    assertThat(out.toString(UTF_8)).as(command).contains("x1b[31mred").doesNotContain("\033");
  }
}
