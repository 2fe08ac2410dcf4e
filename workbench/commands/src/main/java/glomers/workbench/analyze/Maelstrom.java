package glomers.workbench.analyze;

import glomers.workbench.console.Output;
import glomers.workbench.console.StoreDirectory;
import glomers.workbench.console.UserException;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.NodeArchive;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.Settings;
import glomers.workbench.text.Printable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A real Maelstrom: finds it, runs a test of the workbench with it, and explains the result. */
public final class Maelstrom {
  /** The environment variable that names its executable, or the directory that contains it. */
  public static final String VARIABLE = "MAELSTROM";

  private static final String NAME = "maelstrom";

  private Maelstrom() {}

  /**
   * Finds its executable.
   *
   * @param environment the environment variables of this process
   * @return empty if it is not installed
   * @throws UserException if the environment names a file that is no executable
   */
  public static Optional<Path> find(Map<String, String> environment) throws UserException {
    String given = environment.getOrDefault(VARIABLE, "");
    if (!given.isEmpty()) {
      Path path = Path.of(given).toAbsolutePath();
      Path file = Files.isDirectory(path) ? path.resolve(NAME) : path;
      if (!isExecutable(file)) {
        throw new UserException(
            VARIABLE + " is set to " + given + ", but " + file + " is not executable.");
      }
      return Optional.of(file);
    }
    return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory).resolve(NAME).toAbsolutePath())
        .filter(Maelstrom::isExecutable)
        .findFirst();
  }

  /** An exception that says how to install it. */
  public static UserException missing() {
    return new UserException(
        "Maelstrom not found: "
            + VARIABLE
            + " is not set, and there is no maelstrom on the PATH.\n"
            + "Unpack maelstrom.tar.bz2 from https://github.com/jepsen-io/maelstrom/releases, and"
            + " set "
            + VARIABLE
            + " to the unpacked directory.");
  }

  /**
   * A feature of a scenario that a real Maelstrom does not have.
   *
   * @return the feature in words; empty if Maelstrom can run the scenario
   */
  public static Optional<String> problem(Scenario scenario) {
    return Settings.ALL.stream()
        .flatMap(setting -> setting.problemOfMaelstrom(scenario).stream())
        .map(problem -> "the real Maelstrom" + problem)
        .findFirst();
  }

  /** The command, starting with the executable. It has every flag that decides the test. */
  public static List<String> command(
      String executable, SystemUnderTest system, Scenario scenario, List<String> moreFlags) {
    List<String> words = new ArrayList<>(List.of(executable, "test", "-w", "broadcast"));
    List<String> node = NodeArchive.command(system); // it may be java and its options
    boolean isSource = system.origin() instanceof SystemUnderTest.FromSource;
    words.addAll(List.of("--bin", isSource ? node.get(0) : system.executable().toString()));
    Settings.ALL.forEach(setting -> words.addAll(setting.forMaelstrom(scenario)));
    if (scenario.hasCrashes()) {
      int faults = words.lastIndexOf(Settings.NEMESIS.flag()) + 1;
      words.set(faults, words.get(faults).replaceFirst("crash(,blackout)?", "kill"));
    }
    words.addAll(moreFlags);
    if (node.size() > 1) {
      words.add("--");
      words.addAll(node.subList(1, node.size()));
    }
    return words;
  }

  /** What tells the run behind a link from any other run; empty if there is none. */
  private static String identity(Path link) {
    try {
      return link.toRealPath() + " " + Files.getLastModifiedTime(link);
    } catch (IOException e) {
      return "";
    }
  }

  /**
   * Runs a command with this process's own STDIN, STDOUT and STDERR.
   *
   * @return its exit status
   */
  private static int run(List<String> command) throws UserException, InterruptedException {
    try {
      Process process = new ProcessBuilder(command).inheritIO().start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroy, "end-maelstrom"));
      return process.waitFor();
    } catch (IOException e) {
      throw new UserException(command.get(0) + " can't be started: " + e.getMessage());
    }
  }

  private static boolean isExecutable(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }

  /**
   * Runs Maelstrom, explains the run that it stored, and returns its exit status. A release has its
   * store in the working directory, and a checkout beside its executable.
   *
   * @param test the command that runs the same test in the workbench
   */
  public static int runAndSummarize(List<String> words, Scenario scenario, String test)
      throws UserException, InterruptedException {
    Path here = Path.of("store", "latest");
    List<Path> links = List.of(here, Path.of(words.get(0)).resolveSibling(here));
    List<String> older = links.stream().map(Maelstrom::identity).toList();
    int status = run(words);
    links.stream()
        .filter(link -> Files.exists(link) && !older.contains(identity(link)))
        .findFirst()
        .ifPresentOrElse(
            link -> summarize(link, scenario, test, status),
            () ->
                System.out.println(
                    "No summary: Maelstrom stored no new run in " + Printable.of(here)));
    return status;
  }

  private static void summarize(Path run, Scenario scenario, String test, int status) {
    System.out.println("\nOur summary of " + Printable.of(run) + ":");
    try {
      Output output = new Output(new StoreDirectory(Path.of("store"), false), false, true, false);
      new Analysis(run, false, output, Optional.of(scenario)).summarize(test, status);
    } catch (UserException
        | IOException
        | RuntimeException
        | OutOfMemoryError e) { // the status must survive
      String why = Printable.of(e.getMessage());
      System.out.println("No summary: " + why);
    }
  }
}
