package glomers.workbench.learn;

import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Remark;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.text.Line;
import glomers.workbench.text.Lines;
import glomers.workbench.text.Printable;
import glomers.workbench.text.StatusLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** Describes a climb for people. Immutable. */
public final class LadderText {
  private static final int BAR_WIDTH = 30;
  private static final int SENTENCE_WIDTH = 52;
  private static final int MARK_WIDTH = 10; // with the spaces around it

  private static final int MOST_LATER = 3;
  private static final String LABEL = "%-9s "; // as wide as the longest

  private final Ladder ladder;
  private final Ansi ansi;
  private final String indent;

  /**
   * @param ansi whether the text is coloured
   */
  public LadderText(Ladder ladder, Ansi ansi) {
    this(ladder, ansi, 10);
  }

  /**
   * @param indent the columns before an explanation
   */
  LadderText(Ladder ladder, Ansi ansi, int indent) {
    this.indent = " ".repeat(indent);
    this.ladder = ladder;
    this.ansi = ansi;
  }

  /**
   * All steps with their names.
   *
   * @param challenge whose steps to list; empty for all
   */
  public static List<String> allSteps(Optional<Challenge> challenge) {
    List<String> lines = new ArrayList<>();
    Challenge chapter = Challenge.NONE;
    for (Step step : Ladder.all()) {
      if (challenge.filter(only -> only != step.challenge()).isPresent()) {
        continue;
      }
      if (step.challenge() != chapter) {
        chapter = step.challenge();
        lines.add("steps for " + chapter.id() + ":");
      }
      String more =
          step.extra().isEmpty()
              ? ""
              : step.check().isForProcesses() ? " (optional; not in simulations)" : " (optional)";
      lines.add("  %-15s %s%s".formatted(step.id(), step.sentence(), more));
    }
    return lines;
  }

  /** The line before the steps. */
  public String title(String name) {
    return "%s: challenge %s, %s steps"
        .formatted(Printable.of(name), ladder.challenge().id(), ladder.steps().size());
  }

  /** Shows on a terminal why no step has begun, until the next line replaces it. */
  public String building() {
    return ansi.enabled() ? StatusLine.of(paint("building", Style.faint)) : "";
  }

  /** Shows on a terminal which step is tried, until its result takes the line. */
  public String begins(Step step) {
    String line = line(paint("trying", Style.faint), step.sentence(), "");
    return ansi.enabled() ? StatusLine.of(line) : "";
  }

  /** Erases what {@link #building} or {@link #begins} has shown. */
  public String eraseStatus() {
    return ansi.enabled() ? StatusLine.ERASE : "";
  }

  /**
   * What a step asks for.
   *
   * @param file the program's main file, if it is known
   * @param edit the file or directory to edit, if it is known
   */
  public List<String> task(StepReport report, Optional<Path> file, Optional<Path> edit) {
    List<String> lines = new ArrayList<>(List.of(""));
    add(lines, Line.of(report.guide().taskFor(file)));
    lines.add("");
    edit.ifPresent(path -> lines.add(indent + LABEL.formatted("edit") + Printable.of(path)));
    return lines;
  }

  /** One line for a step that was tried. */
  public String step(StepReport report) {
    String time =
        report.isSkipped() ? "" : String.format(Locale.ROOT, "%6.2f s", report.millis() / 1e3);
    return line(mark(report.result()), report.step().sentence(), time);
  }

  /** The steps that were not reached. On a terminal, many would push the failure off the screen. */
  public List<String> rest(List<StepReport> reports) {
    List<String> rest = ladder.steps().stream().skip(reports.size()).map(Step::sentence).toList();
    if (ansi.enabled() && rest.size() > MOST_LATER) {
      rest = List.of(rest.get(0), "and " + (rest.size() - 1) + " more steps");
    }
    return rest.stream().map(sentence -> line(paint("later ", Style.faint), sentence, "")).toList();
  }

  /**
   * What was expected, what happened, and the counterexample; or why nothing can be said; or habits
   * that only cost messages.
   */
  public List<String> explanation(StepReport report) {
    List<String> lines = new ArrayList<>();
    report.figures().ifPresent(figures -> named(lines, "measured", figures));
    report.remarkTexts().forEach(remark -> named(lines, "remark", remark));
    if (report.result() instanceof StepResult.Undecided undecided) {
      named(lines, "undecided", undecided.why());
    } else if (report.result() instanceof StepResult.Failed failed) {
      failure(lines, report.step(), failed.failure());
    }
    return lines;
  }

  private void failure(List<String> lines, Step step, StepFailure failure) {
    named(lines, "expected", failure.expected());
    named(lines, "got", failure.got().text());
    step.whyOptional(failure)
        .ifPresent(sentence -> {
          lines.add("");
          add(lines, Line.of(sentence));
        });
    if (!failure.told().isEmpty()) {
      lines.add("");
      failure.told().forEach(line -> add(lines, line));
    }
    failure
        .trace()
        .ifPresent(trace -> {
          lines.add("");
          trace.lines(Lines.width() - indent.length()).forEach(line -> lines.add(indent + line));
        });
    if (!failure.command().isEmpty()) {
      lines.addAll(List.of("", indent + "to repeat it:", indent + failure.command()));
    }
    failure
        .page()
        .ifPresent(page -> lines.add(indent + LABEL.formatted("page") + Printable.of(page)));
  }

  /** What a run beyond the challenge showed. */
  public List<String> remark(Remark remark) {
    return List.of(
        new Line("remark: ", remark.message()).wrapped(), "to repeat it:", "  " + remark.command());
  }

  /** The test that replays a failure; empty if there is none. */
  public List<String> debug(StepReport report, Source source) {
    boolean isReplayed =
        report.result() instanceof StepResult.Failed failed
            && failed.failure().replayed().isPresent();
    return source.replayTest().filter(test -> isReplayed).stream()
        .map(test -> indent + LABEL.formatted("debug") + "the test " + test)
        .toList();
  }

  /** How to continue without the check that failed; empty if it can't be skipped. */
  public List<String> skip(StepReport report) {
    return report.stepToSkip().stream()
        .map(id ->
            indent
                + "to skip %s: press s, or use --skip %s".formatted(report.skipDescription(), id))
        .toList();
  }

  /** A bar that shows how many steps passed. */
  public String bar(List<StepReport> reports) {
    int all = ladder.steps().size();
    int done = (int) reports.stream().filter(StepReport::passed).count();
    long skipped = reports.stream().filter(StepReport::isSkipped).count();
    int filled = BAR_WIDTH * done / all;
    return "["
        + paint("#".repeat(filled), Style.fg_green)
        + "-".repeat(BAR_WIDTH - filled)
        + "] %s of %s steps".formatted(done, all)
        + (skipped == 0 ? "" : ", " + skipped + " skipped");
  }

  /** Clears the screen of a terminal; empty if the text is not coloured. */
  public String clearScreen() {
    return ansi.enabled() ? "\033[H\033[2J" : "";
  }

  private String mark(StepResult result) {
    return switch (result) {
      case StepResult.Passed _ -> paint("passes", Style.fg_green);
      case StepResult.Skipped _ -> paint("skips ", Style.fg_yellow);
      case StepResult.Failed _ -> paint("fails ", Style.fg_red, Style.bold);
      case StepResult.Undecided _ -> paint("?     ", Style.fg_yellow);
    };
  }

  /** Formats a step's row. If the terminal is too narrow for it, the time is left out. */
  private static String line(String mark, String sentence, String time) {
    int width = Math.min(SENTENCE_WIDTH, Lines.width() - MARK_WIDTH - time.length() - 1);
    int padding = width + 1 - sentence.length();
    String end = padding > 0 ? " ".repeat(padding) + time : "";
    return ("  " + mark + "  " + sentence + end).stripTrailing();
  }

  private void named(List<String> lines, String label, String text) {
    add(lines, new Line(LABEL.formatted(label), text));
  }

  private void add(List<String> lines, Line line) {
    line.indented(indent).wrapped().lines().map(String::stripTrailing).forEach(lines::add);
  }

  private String paint(String text, IStyle... styles) {
    return ansi.enabled() ? Style.on(styles) + text + Style.reset.on() : text;
  }

  /** Says where the page of a step's counterexample is; empty if there is none. */
  public static Optional<String> pageOf(StepReport failing) {
    return Optional.of(failing.result())
        .filter(StepResult.Failed.class::isInstance)
        .flatMap(result -> ((StepResult.Failed) result).failure().page())
        .map(file -> "The failing run is shown on this page: " + file.toAbsolutePath().toUri());
  }
}
