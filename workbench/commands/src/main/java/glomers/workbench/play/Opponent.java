package glomers.workbench.play;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NotSimulatedException;
import glomers.workbench.console.Programs;
import glomers.workbench.console.UserException;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.Game;
import glomers.workbench.game.Move;
import glomers.workbench.game.Position;
import glomers.workbench.game.Rules;
import glomers.workbench.game.Setup;
import glomers.workbench.game.ShorterWin;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.NoSourceException;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SourceFile;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.trace.LineWatcher;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A program to play against, which is loaded again whenever its source changes. Thread-safe. */
public final class Opponent {

  /** A game in which a program has the chance to call a service. */
  private static final List<Move> TRIAL = Move.parseAll("give n0; wait");

  final String name;
  final String idea; // what it does, in words that follow its name
  final Rules rules; // of a free game against it
  private final NamedProgram program;
  private final List<String> args;
  private Version version; // null until one has been loaded; guarded by this
  private List<SourceFile> tried = List.of(); // the latest source, even if it can't be loaded

  /**
   * A loaded version of the program.
   *
   * @param sources its files, without a part's launcher
   * @param problem why the saved version can't be loaded, so that this older one is played
   */
  record Version(
      SystemUnderTest system,
      List<SourceFile> sources,
      Supplier<Optional<LineWatcher>> watcher,
      Optional<String> problem) {
    /** Tells this version from others. */
    int id() {
      return List.of(sources, problem).hashCode();
    }

    Setup with(Rules rules) {
      return new Setup(Programs.inProcess(system), system.args(), rules);
    }

    Game play(Rules rules, List<Move> moves) {
      return Game.play(with(rules), moves, _ -> {});
    }
  }

  private Opponent(String name, String idea, NamedProgram program, List<String> args, Rules rules) {
    this.name = name;
    this.rules = rules;
    this.idea = idea;
    this.program = program;
    this.args = args;
  }

  /** Returns the programs of the puzzles, by name and in the order of their first appearance. */
  static Map<String, Opponent> ours() {
    Map<String, Opponent> all = new LinkedHashMap<>();
    for (Puzzle.Program it : Puzzle.PROGRAMS) {
      Path path = Programs.HOME.resolve(it.directory());
      NamedProgram program =
          OurProgram.named(it.name())
              .<NamedProgram>map(NamedProgram.Ours::new)
              .orElseGet(() -> new NamedProgram.Project(path, Optional.empty()));
      all.put(it.name(), new Opponent(it.name(), it.idea(), program, List.of(), Rules.FREE));
    }
    return all;
  }

  /**
   * Loads the program that the user has named.
   *
   * @throws UserException if it does not compile, or the game can't run it
   */
  public static Opponent of(NamedProgram program, List<String> args, Rules rules)
      throws UserException {
    if (program instanceof NamedProgram.Executable file) {
      file.refuseJavaSource();
      throw refusal(
          file.name()
              + " is a file, and the game needs a directory with Java source, because it runs the nodes in virtual time.");
    }
    String name =
        program instanceof NamedProgram.Ours
            ? program.name()
            : new JavaProject(program.path()).name();
    Opponent opponent = new Opponent(name, "", program, args, rules);
    try {
      opponent.requireNotRefused(opponent.latest().play(rules, TRIAL).position());
    } catch (NotSimulatedException e) {
      throw refusal(e.getMessage());
    }
    return opponent;
  }

  /** Throws if the program needs something that the game does not offer. */
  void requireNotRefused(Position position) throws UserException {
    if (position.hasResult(Position.Result.REFUSED)) {
      throw refusal(String.join(" ", position.verdict().orElseThrow().sentences()));
    }
  }

  private static UserException refusal(String reason) {
    String command = RepeatCommand.of(List.of("play"), List.of());
    return UserException.badArgument(
        reason + "\nThe puzzles need no program of your own: " + command);
  }

  private Challenge challenge() {
    return program.challenge().flatMap(Challenge::of).orElse(Challenge.DEFAULT);
  }

  /**
   * Returns the saved version. If that can't be loaded, an older version stays.
   *
   * @throws UserException if no version could be loaded so far
   */
  synchronized Version latest() throws UserException {
    try {
      reload();
    } catch (UserException e) {
      if (version == null) {
        throw e;
      }
      version =
          new Version(
              version.system, version.sources, version.watcher, Optional.of(e.getMessage()));
    }
    return version;
  }

  /** Whether a version that could be loaded is still the saved one. */
  synchronized boolean isSaved(Version loaded) {
    try {
      return latest().id() == loaded.id();
    } catch (UserException e) {
      return false;
    }
  }

  /** Returns the search for a win against a version. */
  Exploration exploration(Version against) {
    SystemUnderTest system = against.system;
    return Exploration.of(Programs.inProcess(system))
        .args(system.args())
        .nodes(rules.nodes())
        .topology(rules.topology())
        .crashes(challenge() == Challenge.CRASH);
  }

  private void reload() throws UserException {
    List<SourceFile> before = tried;
    try {
      tried = List.of();
      tried = new JavaProject(program.path()).read();
    } catch (ProgramException e) {
      throw e instanceof NoSourceException
          ? refusal(e.getMessage() + ". The game can run only Java programs.")
          : UserException.badArgument(e.getMessage());
    }
    if (version == null || !tried.equals(before)) {
      SystemUnderTest system = program.load(args, NamedProgram.Use.SIMULATION);
      List<SourceFile> sources =
          tried.stream()
              .filter(file -> !(system.isPart() && file.path().endsWith("Main.java")))
              .toList();
      // Preparing the watcher can take a second, which passes while the user plays.
      CompletableFuture<Optional<LineWatcher>> watcher =
          CompletableFuture.supplyAsync(() -> LineWatcher.of(system));
      version = new Version(system, sources, watcher::join, Optional.empty());
    }
  }

  /** Whether it solves one of the book's tasks. */
  boolean isSolution() {
    return program instanceof NamedProgram.Ours;
  }

  /** Returns the command line that runs a command of the workbench with this program. */
  String command(String name) {
    return RepeatCommand.of(List.of(name, program.name()), args);
  }

  /** Says what a win means for the program's author; empty if there is nothing to say. */
  Optional<String> advice(Game game) {
    Position position = game.position();
    if (!position.hasResult(Position.Result.WON) || asksTooMuch(position)) {
      return Optional.empty();
    }
    boolean usesDisk =
        position.rows().stream()
            .flatMap(row -> row.details().stream())
            .anyMatch(detail -> detail.kind() == Position.Detail.Kind.DISK);
    boolean hasCrash = position.has(Position.Mark.CRASH) && !challenge().isOwn();
    if (hasCrash && !new ShorterWin(game).winsWithoutCrashes()) {
      String excuse = "Challenge 3c has no crashes, so a program for 3c need not survive one.";
      String next = isSolution() ? "" : " To look for a mistake, try to win without a crash.";
      return Optional.of(excuse + next).filter(any -> !usesDisk);
    }
    String needless = hasCrash ? "Your moves also win without a crash. " : "";
    String learn = "To look for the line with the mistake, run `" + command("learn") + "`.";
    return Optional.of(needless + learn).filter(any -> !isSolution());
  }

  /** Whether a game goes beyond 3a or 3b, so that even a correct program may lose it. */
  private boolean asksTooMuch(Position position) {
    boolean hasFault = position.has(Position.Mark.LOSS) || position.has(Position.Mark.CRASH);
    return switch (challenge()) {
      case C3A -> hasFault || rules.nodes() > 1;
      case C3B -> hasFault;
      default -> false;
    };
  }
}
