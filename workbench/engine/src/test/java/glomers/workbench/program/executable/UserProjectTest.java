package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserProjectTest {
  @Test
  void a_home_directory_is_not_a_project_but_may_contain_one(@TempDir Path temporary)
      throws IOException {
    Path home = temporary.toRealPath();
    Path project = Files.createDirectory(home.resolve("project"));
    Files.createFile(home.resolve("Makefile"));
    Files.createFile(project.resolve("Makefile"));
    assertThat(UserProject.of(home.resolve("node"), List.of(home))).isEmpty();
    assertThat(UserProject.of(home.resolve("bin/node"), List.of(home))).isEmpty();
    assertThat(UserProject.of(project.resolve("bin/node"), List.of(home)))
        .contains(new UserProject(project));
  }
}
