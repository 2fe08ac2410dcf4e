package glomers.workbench.program;

import glomers.workbench.program.Compilation.Compiled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;

/**
 * Notices a call of {@code Node.every} in a project whose {@code lib} lacks it. The steps use the
 * workbench's own library, so only Maven and real processes would fail.
 */
public final class OutdatedLibrary {
  private static final int METHOD_REFERENCE = 10; // the tag of CONSTANT_Methodref

  private OutdatedLibrary() {}

  /** Returns a warning with the command that updates the library; empty if none is needed. */
  public static Optional<String> remark(Compiled program) {
    Path project = program.project().directory();
    try (ZipFile common = new ZipFile(project.resolve("lib/common.jar").toFile())) {
      if (common.getEntry("glomers/common/node/PeriodicTask.class") != null
          || program.classes().values().stream().noneMatch(OutdatedLibrary::callsEvery)) {
        return Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty(); // the project has no library of its own
    }
    return Optional.of(
        "Your program calls node.every, which the library in its directory lib lacks, so it can't run as a process"
            + " or build with Maven. To update the library, run: "
            + RepeatCommand.of(List.of("new", "--update", project.toString()), List.of()));
  }

  /**
   * Searches the constant pool, which has an entry for each method that is called or referred to.
   */
  private static boolean callsEvery(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    char[] buffer = new char[reader.getMaxStringLength()];
    return IntStream.range(1, reader.getItemCount())
        .map(reader::getItem)
        .filter(at -> at > 0 && reader.readByte(at - 1) == METHOD_REFERENCE)
        .filter(at -> reader.readClass(at, buffer).equals("glomers/common/node/Node"))
        .map(at -> reader.getItem(reader.readUnsignedShort(at + 2)))
        .anyMatch(nameAndType -> reader.readUTF8(nameAndType, buffer).equals("every"));
  }
}
