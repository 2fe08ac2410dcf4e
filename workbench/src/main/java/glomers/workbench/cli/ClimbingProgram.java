package glomers.workbench.cli;

import glomers.workbench.learn.FixedSource;
import glomers.workbench.learn.ProgramSubject;
import glomers.workbench.learn.ProjectSource;
import glomers.workbench.learn.Source;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.run.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The program that climbs in {@code learn}. Immutable.
 *
 * @param word its directory, or the name of a part, unless it is an executable file
 * @param bin the executable file
 * @param store makes the directory for what is kept of parts and files
 */
record ClimbingProgram(
    Glomers glomers, Optional<String> word, Optional<Path> bin, Supplier<Path> store) {
  /** The words that name it on the command line, with the command that builds it. */
  List<String> words(Optional<String> build) {
    List<String> words = new ArrayList<>();
    word.ifPresent(words::add);
    bin.ifPresent(file -> words.addAll(List.of("--bin", file.toString())));
    build.ifPresent(line -> words.addAll(List.of("--build", line)));
    return words;
  }

  String name() {
    String file = word.orElseGet(() -> bin.orElseThrow().toString());
    return String.valueOf(glomers.path(file).getFileName());
  }

  /** The directory of a program of the user's own, if it is one. */
  Optional<Path> project() {
    return word.filter(name -> !PartNames.NAMES.contains(name)).map(glomers::path);
  }

  /** Where counterexamples and the progress are kept. */
  Path directory() {
    return project()
        .map(own -> own.resolve("target").resolve("learn"))
        .orElseGet(() -> store.get().resolve("learn-" + word.orElseGet(this::nameOfBin)));
  }

  /**
   * Its file's name, with a hash of its directory unless that is the current one: files in others
   * may have the same name.
   */
  private String nameOfBin() {
    Path file = bin.orElseThrow().toAbsolutePath().normalize();
    Path here = glomers.path("").toAbsolutePath().normalize();
    String place =
        here.equals(file.getParent()) ? "" : "-" + Integer.toHexString(file.toString().hashCode());
    return file.getFileName() + place;
  }

  /**
   * Where its versions come from.
   *
   * @param challenge the flag for the challenge
   * @param build the command that builds the file at each save
   * @param further flags that the command which repeats a climb has, too
   */
  Source source(Optional<String> challenge, Optional<String> build, List<String> further)
      throws UserException, IOException {
    List<String> flags = new ArrayList<>();
    challenge.ifPresent(id -> flags.addAll(List.of("--challenge", id)));
    build.ifPresent(line -> flags.addAll(List.of("--build", line)));
    flags.addAll(further);
    if (bin.isEmpty()) {
      Optional<String> part = word.filter(PartNames.NAMES::contains);
      if (part.isPresent()) {
        Programs.checkArgs(SystemUnderTest.part(part.get(), Path.of(""), glomers.nodeArgs()));
      }
      try {
        return new ProjectSource(
            JavaProject.of(part.map(Programs::directory).or(this::project).orElseThrow()),
            ProgramCompiler.ofThisJdk(),
            glomers.nodeArgs(),
            flags,
            part,
            part.filter(name -> Files.isDirectory(glomers.path(name)))
                .map(
                    "This tests our %1$s. For your directory of that name, write ./%1$s"
                        ::formatted));
      } catch (ProgramException e) {
        throw UserException.badArgument(e.getMessage());
      }
    }
    Optional<BuildCommand> builds =
        build.map(line -> new BuildCommand(line, glomers.path("").toAbsolutePath(), directory()));
    SystemUnderTest system =
        builds.isPresent() // it makes the file that may not exist yet
            ? Programs.built(bin.orElseThrow(), glomers.nodeArgs())
            : Programs.of(word, bin, glomers.nodeArgs());
    Path logs = directory().resolve("node-logs");
    Files.createDirectories(logs);
    return new FixedSource(new ProgramSubject(system, logs, Timeouts.MAELSTROM, flags), builds);
  }
}
