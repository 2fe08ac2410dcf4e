package glomers.workbench.learn.watch;

import glomers.workbench.learn.steps.CostSeeds;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Suggests what a learner can do next, once a program has solved a challenge. Immutable.
 *
 * @param learnArgs the arguments to reuse in the next {@code learn} command; the first argument
 *     names the program
 * @param project the program's directory, if it is a Java project
 * @param args the program's arguments
 */
public record Afterwards(
    Challenge solved, List<String> learnArgs, Optional<Path> project, List<String> args) {
  private static final String CRASH_COMMENT = "  # survive crashes";
  private static final String AFTER_CRASH_COMMENT =
      "  # no node crashes in 3d, so you can start from your 3c program";

  public Afterwards {
    learnArgs = List.copyOf(learnArgs);
    args = List.copyOf(args);
  }

  /**
   * Returns the directory in which to create the next challenge's project. Returns empty if the
   * program is not a project, or if the directory already exists.
   */
  public Optional<Path> newProject() {
    return nextChallenges().findFirst().flatMap(this::newProject);
  }

  /** Returns the next challenge's project, if it already exists in a sibling directory. */
  public Optional<Path> begunProject() {
    return nextChallenges().findFirst().flatMap(this::begunProject);
  }

  /** A learner who came to {@code crash} by way of 3d and 3e has finished. */
  private Stream<Challenge> nextChallenges() {
    return solved.isOwn() && begunProject(Challenge.C3E).isPresent()
        ? Stream.empty()
        : solved.next().stream();
  }

  private Optional<Path> newProject(Challenge next) {
    return project(next).filter(Files::notExists);
  }

  private Optional<Path> begunProject(Challenge next) {
    return project(next).filter(directory -> Files.exists(directory.resolve("pom.xml")));
  }

  private Optional<Path> project(Challenge next) {
    return project.map(current -> sibling(current, next));
  }

  /** Returns the project to copy. 3d needs no disk, so the project for 3c is a better start. */
  public Path original() {
    return begunProject(Challenge.C3C)
        .filter(any -> solved.isOwn())
        .orElseGet(project::orElseThrow);
  }

  public NextAction next() {
    List<NextAction> actions = nextChallenges().map(this::actionFor).toList();
    return new NextAction(
        actions.isEmpty() ? "" : actions.get(0).words(), seeds -> commands(actions, seeds));
  }

  private List<String> commands(List<NextAction> actions, int seeds) {
    List<String> commands = new ArrayList<>();
    actions.forEach(action -> commands.addAll(action.commands().apply(seeds)));
    String chapter = Chapter.command(solved) + "  # explains ";
    if (solved == Challenge.C3C) {
      // The course ends with these commands, and the further challenges are optional.
      commands.addAll(
          0,
          List.of(
              chapter + "flooding and our solution", compareCommand(seeds), maelstromCommand()));
    } else {
      commands.addAll(List.of(compareCommand(seeds), chapter + "our solution"));
    }
    return commands;
  }

  /** Returns the command that compares the program with ours. Ours take no arguments there. */
  private String compareCommand(int seeds) {
    List<String> arguments =
        new ArrayList<>(List.of("compare", learnArgs.get(0), "--challenge", solved.id()));
    boolean isOurs = project.isEmpty() && OurProgram.NAMES.contains(learnArgs.get(0));
    if (learnArgs.contains("--real")) {
      arguments.add("--real");
    } else if (CostSeeds.appliesTo(solved) && (isOurs || project.isPresent())) {
      arguments.addAll(List.of("--seeds", Integer.toString(seeds)));
    }
    return RepeatCommand.of(arguments, isOurs ? List.of() : args);
  }

  private String maelstromCommand() {
    return RepeatCommand.of(
        List.of("maelstrom", learnArgs.get(0), "--challenge", solved.id()), args);
  }

  /** Returns the action that lets the learner move on to the given challenge. */
  private NextAction actionFor(Challenge next) {
    String id = next.id();
    Optional<Path> begun = begunProject(next);
    if (begun.isPresent()) {
      String directory = RepeatCommand.word(begun.get());
      return action("continue with " + directory, next, runCommand("learn", directory));
    }
    Optional<Path> toCreate = newProject(next);
    if (toCreate.isPresent()) {
      String directory = toCreate.get().toString();
      String what = project.get().equals(original()) ? "this program" : original().toString();
      return action(
          "copy " + what + " to " + directory + " and start challenge " + id,
          next,
          command("new", id, directory, "--from", original().toString()));
    }
    List<String> arguments = new ArrayList<>(List.of("learn"));
    arguments.addAll(learnArgs);
    arguments.addAll(List.of("--challenge", id));
    return action("start challenge " + id, next, RepeatCommand.of(arguments, args));
  }

  private NextAction action(String keyLabel, Challenge next, String command) {
    String comment = next.isOwn() ? CRASH_COMMENT : solved.isOwn() ? AFTER_CRASH_COMMENT : "";
    return new NextAction("next: " + keyLabel, seeds -> List.of(command + comment));
  }

  /** Formats a command, appending {@code --real} if {@code learnArgs} contains that flag. */
  private String runCommand(String... arguments) {
    return command(arguments) + (learnArgs.contains("--real") ? " --real" : "");
  }

  private static String command(String... arguments) {
    return RepeatCommand.of(List.of(arguments), List.of());
  }

  /** Derives the next project's path, such as {@code ../my-3b} from {@code ../my-3a}. */
  private Path sibling(Path current, Challenge next) {
    Path named =
        current.endsWith(".") || current.endsWith("..")
            ? current.toAbsolutePath().normalize()
            : current;
    String name = String.valueOf(named.getFileName());
    return named.resolveSibling(
        name.contains(solved.id()) ? name.replace(solved.id(), next.id()) : name + "-" + next.id());
  }
}
