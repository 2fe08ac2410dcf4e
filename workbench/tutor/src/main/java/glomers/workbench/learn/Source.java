package glomers.workbench.learn;

import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the program comes from that climbs. Not thread-safe. */
public interface Source {
  /** The name of the program, for titles. */
  String name();

  /** The name, and whose program it is if that could be mistaken. */
  default String title() {
    return name();
  }

  /** The directory or the file that is tested; empty if it is neither. */
  default Optional<Path> tested() {
    return Optional.empty();
  }

  /** The program as it is now. */
  Attempt attempt() throws IOException;

  /** The file to edit; empty if that is not known. */
  default Optional<Path> file() {
    return Optional.empty();
  }

  /** The first file whose lines a failure names, or {@link #file}. */
  default Optional<Path> fileToEdit(StepReport report) throws IOException {
    if (!(report.result() instanceof StepResult.Failed failed)) {
      return file();
    }
    List<Path> files = Stream.concat(file().stream(), runningSources().stream()).toList();
    return failed.failure().got().locations().stream()
        .flatMap(location -> files.stream().filter(location::isIn))
        .findFirst()
        .or(this::file);
  }

  /** The test in its project that replays the last failure, as Maven's {@code -Dtest} names it. */
  default Optional<String> replayTest() {
    return Optional.empty();
  }

  /** What is said beside each verdict, such as that the program may be an old one. */
  default Optional<String> remark() {
    return Optional.empty();
  }

  /** How to find races of threads that no step shows; empty if the program reports its own. */
  default Optional<String> raceAdvice() {
    return Optional.empty();
  }

  /** The source files of the program that runs, whose lines a failure may name. */
  default List<Path> runningSources() throws IOException {
    return sources();
  }

  /** The source files of its project, which may hold other programs, too. */
  default List<Path> sources() throws IOException {
    return watched();
  }

  /** Says what makes the steps run again. */
  default String howToRerun() {
    return "Edit and save your program to run the steps again.";
  }

  /** Whether the latest change to a watched file is the build's work, and so not a save. */
  default boolean isChangedByBuild(Path file) {
    return false;
  }

  /** The program has climbed to the top. */
  default void solved() throws IOException {}

  /** The files whose change is a save. Called from another thread. */
  List<Path> watched() throws IOException;
}
