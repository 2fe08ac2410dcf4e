package glomers.workbench.program.executable;

import glomers.workbench.machine.Proc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * Tells from the first bytes of a compiled program whether it is for another system or processor.
 * Without this check, the error would be one of a shell: Java gives {@code sh} what the system
 * can't run. Thread-safe.
 */
final class CompiledProgram {
  private static final int ELF = 0x7f454c46;
  private static final int ELF_BYTE_ORDER = 5; // offsets, in bytes
  private static final int ELF_MACHINE = 18;
  private static final int HEADER = 20;
  private static final int MACH_O = 0xcffaedfe;

  /** Processors by their number in ELF, with Java's names for them. */
  private static final Map<Integer, String> PROCESSORS =
      Map.of(3, "i386", 22, "s390x", 40, "arm", 62, "amd64", 183, "aarch64", 243, "riscv64");

  /** Processors that also run programs for an older one. */
  private static final Map<String, String> ALSO_RUNS = Map.of("amd64", "i386", "aarch64", "arm");

  /** Where Linux lists the emulators that run programs for other systems and processors. */
  private static final String EMULATORS = "sys/fs/binfmt_misc";

  private CompiledProgram() {}

  /** The first bytes of a file; none if it can't be read. */
  static byte[] header(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(HEADER);
    } catch (IOException e) {
      return new byte[0];
    }
  }

  /** Whether a file begins as the programs of compilers do. */
  static boolean is(byte[] file) {
    if (file.length < HEADER) {
      return false;
    }
    int magic = ByteBuffer.wrap(file).getInt();
    return magic == ELF || magic == MACH_O || isWindows(file);
  }

  private static boolean isWindows(byte[] file) {
    return file[0] == 'M' && file[1] == 'Z';
  }

  /**
   * Why this machine can't run a program.
   *
   * @param file the beginning of the program
   * @param system this system, as in {@code os.name}
   * @param processor this processor, as in {@code os.arch}
   * @return a description; empty if no problem was found
   */
  static Optional<String> problem(byte[] file, String system, String processor) {
    if (file.length < HEADER) {
      return Optional.empty();
    }
    int magic = ByteBuffer.wrap(file).getInt();
    String target = system;
    if (magic == ELF) {
      target = "Linux";
    } else if (magic == MACH_O) {
      target = "Mac OS X";
    } else if (isWindows(file)) {
      target = "Windows";
    }
    String machine = magic == ELF ? processor(file).orElse(processor) : processor;
    boolean fits = machine.equals(processor) || machine.equals(ALSO_RUNS.get(processor));
    if ((fits && target.equals(system)) || isEmulated(file)) {
      return Optional.empty();
    }
    return Optional.of(
        target.equals(system)
            ? "it is compiled for " + machine + ", but this machine's processor is " + processor
            : "it is compiled for " + target + ", but this machine runs " + system);
  }

  private static Optional<String> processor(byte[] elf) {
    ByteOrder order = elf[ELF_BYTE_ORDER] == 2 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    int number = ByteBuffer.wrap(elf).order(order).getShort(ELF_MACHINE);
    return Optional.ofNullable(PROCESSORS.get(number));
  }

  private static boolean isEmulated(byte[] file) {
    String magic = "magic " + HexFormat.of().formatHex(file, 0, 2);
    return Proc.SYSTEM.readEach(EMULATORS, "").stream().anyMatch(entry -> entry.contains(magic));
  }
}
