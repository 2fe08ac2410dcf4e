package glomers.workbench.program;

import glomers.common.node.NodeProgram;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The program that the nodes run: a part of this workbook, any executable, or a Java program from
 * its source. Immutable.
 *
 * @param name its name in the store and on the command line
 * @param label its name in tables; it may include the arguments
 * @param args its arguments
 */
public record SystemUnderTest(String name, String label, Origin origin, List<String> args) {
  public SystemUnderTest {
    name = Printable.of(name); // it may be that of a file
    label = Printable.of(label);
    args = List.copyOf(args);
  }

  /** Where a program comes from. */
  public sealed interface Origin {
    /** Its Java source; empty for an executable file. */
    default Optional<JavaProject> project() {
      return Optional.empty();
    }
  }

  /**
   * A part of this workbook.
   *
   * @param edited makes instances of its program, if its source was edited since the build
   */
  public record Part(Path executable, Optional<Supplier<NodeProgram>> edited) implements Origin {
    @Override
    public Optional<JavaProject> project() {
      return Optional.of(new JavaProject(executable.resolveSibling("")));
    }
  }

  /** An executable file, in any language. */
  public record Executable(Path executable) implements Origin {}

  /**
   * A Java program from its source.
   *
   * @param directory the directory with the source
   * @param process the command that runs it as a process, without arguments
   * @param nodes makes instances for simulated nodes
   * @param word its name on the command line, if it is one of ours
   */
  public record FromSource(
      Path directory, List<String> process, Supplier<NodeProgram> nodes, Optional<String> word)
      implements Origin {
    public FromSource {
      process = List.copyOf(process);
    }

    /** A program of the user's. */
    public FromSource(Path directory, List<String> process, Supplier<NodeProgram> nodes) {
      this(directory, process, nodes, Optional.empty());
    }

    @Override
    public Optional<JavaProject> project() {
      return Optional.of(new JavaProject(directory));
    }
  }

  /** A part of this workbook. */
  public static SystemUnderTest part(String name, Path executable, List<String> args) {
    return part(name, new Part(executable, Optional.empty()), args);
  }

  /** A part of this workbook, whose source may have been edited. */
  public static SystemUnderTest part(String name, Part part, List<String> args) {
    return new SystemUnderTest(name, name, part, args);
  }

  /** An executable file. */
  public static SystemUnderTest executable(String name, Path file, List<String> args) {
    return new SystemUnderTest(name, name, new Executable(file), args);
  }

  /** A Java program from its source that is only simulated. */
  public static SystemUnderTest simulated(
      JavaProject project, Supplier<NodeProgram> nodes, List<String> args) {
    return fromSource(project.name(), new FromSource(project.directory(), List.of(), nodes), args);
  }

  /** A Java program from its source. */
  public static SystemUnderTest fromSource(String name, FromSource program, List<String> args) {
    return new SystemUnderTest(name, name, program, args);
  }

  /** The same program under another name, which is also its label. */
  public SystemUnderTest withName(String name) {
    return new SystemUnderTest(name, name, origin, args);
  }

  /**
   * The same program, which commands name by its directory. This is for an exercise whose name the
   * user did not type: that word may mean a directory of the user's.
   */
  public SystemUnderTest byDirectory() {
    return origin instanceof FromSource it
        ? new SystemUnderTest(name, label, new FromSource(it.directory, it.process, it.nodes), args)
        : this;
  }

  /** The same program under another label. */
  public SystemUnderTest withLabel(String label) {
    return new SystemUnderTest(name, label, origin, args);
  }

  /** Returns the name for a run's heading: that of the variant, if the arguments select one. */
  public String title() {
    List<String> split = args.stream().flatMap(arg -> Stream.of(arg.split("=", 2))).toList();
    List<String> variants =
        OurProgram.parts().stream()
            .filter(it -> isPart() && it.baseName().equals(name))
            .filter(it -> Collections.indexOfSubList(split, it.args()) >= 0)
            .map(OurProgram::name)
            .toList();
    return variants.size() == 1 ? variants.get(0) : name;
  }

  /** Whether it is a part of this workbook. */
  public boolean isPart() {
    return origin instanceof Part;
  }

  /** The words that name it on the command line. */
  public List<String> words() {
    if (origin instanceof FromSource program) {
      return program.word.map(List::of).orElse(List.of("--program", program.directory.toString()));
    }
    return isPart() ? List.of(name) : List.of("--bin", executable().toString());
  }

  /** The command that runs it as a process, with its arguments. */
  public List<String> command() {
    List<String> command = new ArrayList<>();
    if (origin instanceof FromSource program) {
      command.addAll(program.process);
    } else {
      command.add(realPath(executable()).toString());
    }
    command.addAll(args);
    return command;
  }

  /** As in Maelstrom, a program that is called by a link finds its own files beside itself. */
  private static Path realPath(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException e) {
      return file; // it does not exist, which the start reports
    }
  }

  /**
   * The file that is executed.
   *
   * @throws IllegalStateException if it is a program from its source
   */
  public Path executable() {
    return switch (origin) {
      case Part part -> part.executable;
      case Executable file -> file.executable;
      case FromSource _ -> throw new IllegalStateException(name + " is not an executable file");
    };
  }

  /** Creates instances for simulated nodes; empty if it can only run as a process. */
  public Optional<Supplier<NodeProgram>> inProcess() {
    return switch (origin) {
      case FromSource program -> Optional.of(program.nodes);
      case Part part when part.edited.isPresent() -> part.edited;
      case Part _ ->
          services().filter(one -> one.get().name().equals(name)).findFirst().map(one -> one);
      case Executable _ -> Optional.empty();
    };
  }

  /** Its source and classes, if the workbench compiled it. */
  public Optional<Compilation.Compiled> compiled() {
    return inProcess()
        .filter(LoadedProgram.class::isInstance)
        .map(program -> ((LoadedProgram) program).compiled());
  }

  /** Like {@link #compiled}, but also compiles an unedited part, if its source is there. */
  public Optional<Compilation.Compiled> compiledOnDemand() {
    if (!(origin instanceof Part part) || part.edited.isPresent()) {
      return compiled();
    }
    try {
      return Optional.of(ProgramCompiler.load(part.project().orElseThrow(), name).compiled());
    } catch (ProgramException e) {
      return Optional.empty(); // a part runs without its source, and without a compiler
    }
  }

  /** What may keep a seed from repeating a simulation of it. */
  public List<String> warnings() {
    return compiled().map(Compilation.Compiled::warnings).orElse(List.of());
  }

  private static Stream<ServiceLoader.Provider<NodeProgram>> services() {
    return ServiceLoader.load(NodeProgram.class).stream();
  }
}
