package glomers.workbench.program;

import glomers.common.node.NodeProgram;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.text.FileError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A part whose source a reader has edited since Maven built it. Each set of classes has a copy of
 * its source beside it, and contents are compared, because undoing an edit may restore an old time.
 */
public final class EditedPart {
  /** The source of the part's jar. */
  private static final Path BUILT = Path.of("target", "built-source");

  /** Where {@code common/node.sh} looks for classes before it takes the jar's. */
  private static final Path CLASSES = Path.of("target", "edited");

  private EditedPart() {}

  /**
   * Compiles a part if its source is not that of its jar, for nodes in this process and for others.
   *
   * @param directory the part
   * @return makes instances of the edited program; empty if the jar is of this source
   * @throws ProgramException if the source does not compile, or the classes can't be written
   */
  public static Optional<Supplier<NodeProgram>> of(Path directory) throws ProgramException {
    Path built = directory.resolve(BUILT);
    if (!Files.isDirectory(built)) {
      return Optional.empty();
    }
    Path classes = directory.resolve(CLASSES);
    JavaProject project = JavaProject.of(directory);
    if (texts(project).equals(texts(JavaProject.of(built)))) {
      return Optional.empty();
    }
    Compilation compilation = ProgramCompiler.ofThisJdk().compile(project);
    if (compilation instanceof Compilation.Failed failed) {
      throw new ProgramException(
          directory.getFileName() + " does not compile:\n" + failed.errors().get(0).text());
    }
    Compiled compiled = (Compiled) compilation;
    compiled.write(classes);
    copy(project, classes);
    return Optional.of(LoadedProgram.load(compiled));
  }

  /** The names and contents of the source files. */
  private static List<String> texts(JavaProject project) throws ProgramException {
    List<String> texts = new ArrayList<>();
    for (SourceFile file : project.read()) {
      texts.add(project.relative(file.path()).toString());
      texts.add(file.text());
    }
    return texts;
  }

  /** With the copy, the script {@code node} can tell whether the classes are current. */
  private static void copy(JavaProject project, Path classes) throws ProgramException {
    try {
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
