package glomers.workbench.program;

import glomers.common.node.NodeProgram;
import glomers.workbench.text.Directories;
import glomers.workbench.text.FileError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Recompiles a part (a module such as {@code part-3a}) that was edited after Maven built it. Edits
 * are detected by comparing the source with a copy stored next to the classes. Timestamps would be
 * unreliable, because undoing an edit may restore an old timestamp.
 */
public final class EditedPart {
  /** The copy of the source from which the part's jar was built. */
  private static final Path BUILT_SOURCE = Path.of("target", "built-source");

  /** The directory for recompiled classes. {@code common/node.sh} checks it before the jar. */
  private static final Path EDITED_CLASSES = Path.of("target", "edited");

  private EditedPart() {}

  /**
   * Compiles a part if its source has changed since its jar was built. The classes are loaded for
   * simulated nodes, and written to disk for node processes.
   *
   * @param directory the part's directory
   * @return a factory for the edited program; empty if no edit was detected
   * @throws ProgramException if the source does not compile, or the classes can't be written
   */
  public static Optional<Supplier<NodeProgram>> of(Path directory) throws ProgramException {
    if (!isEdited(directory)) {
      return Optional.empty();
    }
    Path classes = directory.resolve(EDITED_CLASSES);
    JavaProject project = JavaProject.of(directory);
    LoadedProgram program = ProgramCompiler.load(project, directory.getFileName().toString());
    program.compiled().write(classes);
    copySource(project, classes);
    return Optional.of(program);
  }

  /**
   * Whether the source in a part's directory has changed since the part's jar was built.
   *
   * @throws ProgramException if the source can't be read
   */
  public static boolean isEdited(Path directory) throws ProgramException {
    Path built = directory.resolve(BUILT_SOURCE);
    return Files.isDirectory(built)
        && !texts(JavaProject.of(directory)).equals(texts(JavaProject.of(built)));
  }

  /** Returns the relative path and the contents of each source file, in one flat list. */
  private static List<String> texts(JavaProject project) throws ProgramException {
    List<String> texts = new ArrayList<>();
    for (SourceFile file : project.read()) {
      texts.add(project.relative(file.path()).toString());
      texts.add(file.text());
    }
    return texts;
  }

  /** Copies the source next to the classes, so the {@code node} script can detect later edits. */
  private static void copySource(JavaProject project, Path classes) throws ProgramException {
    try {
      Directories.delete(classes.resolve("src")); // it may have files that the part has lost
      for (SourceFile file : project.read()) {
        Path copy = classes.resolve(project.relative(file.path()));
        Files.createDirectories(copy.getParent());
        Files.write(copy, Files.readAllBytes(file.path()));
      }
    } catch (IOException e) {
      throw new ProgramException(classes + " can't be written: " + FileError.text(e));
    }
  }
}
