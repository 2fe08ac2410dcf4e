package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompiledProgramTest {
  private static final String ELF = "7f454c46020101000000000000000000";

  @ParameterizedTest
  @CsvSource({
    "0200b700, Linux, amd64, 'it is compiled for aarch64, but this machine''s processor is amd64'",
    "02003e00, Linux, aarch64, 'it is compiled for amd64, but this machine''s processor is"
        + " aarch64'",
    "02003e00, Mac OS X, amd64, 'it is compiled for Linux, but this machine runs Mac OS X'",
    "02003e00, Mac OS X, x86_64, 'it is compiled for Linux, but this machine runs Mac OS X'",
    "02003e00, Linux, amd64, ''",
    "02000300, Linux, amd64, ''", // a processor runs programs for its predecessor
    "0200ff00, Linux, amd64, ''" // an unknown processor: nothing can be said
  })
  void a_program_for_another_processor_or_system_is_named(
      String machine, String system, String processor, String problem) {
    assertThat(problem(ELF + machine, system, processor)).isEqualTo(problem);
  }

  @ParameterizedTest
  @CsvSource({
    "cffaedfe0700000103000000020000001000000058, Mac OS X",
    "4d5a90000300000004000000ffff0000b8000000, Windows"
  })
  void a_program_for_another_system_is_named(String header, String system) {
    assertThat(problem(header, "Linux", "amd64"))
        .isEqualTo("it is compiled for " + system + ", but this machine runs Linux");
  }

  @ParameterizedTest
  @CsvSource({"23212f62696e2f73680a6563686f20310a6563686f, a script", "7f45, a short file"})
  void nothing_is_said_of_other_files(String header, String what) {
    assertThat(problem(header, "Linux", "amd64")).as(what).isEmpty();
  }

  private static String problem(String header, String system, String processor) {
    return CompiledProgram.problem(HexFormat.of().parseHex(header), system, processor).orElse("");
  }
}
