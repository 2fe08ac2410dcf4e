package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import glomers.workbench.journal.Tee;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.page.Opening;
import glomers.workbench.page.RunPage;
import glomers.workbench.page.TraceData;
import glomers.workbench.report.Results;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.trace.Trace;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The files of a counterexample, in a directory: the scenario, the messages, and a page that shows
 * the run. Not thread-safe.
 */
public final class CounterexampleFiles {
  /** The directory of the logs of the run that is shown, or of the last one. */
  private static final String LOGS = "node-logs";

  private static final String MESSAGES = "counterexample-messages.jsonl";

  private final Path directory;
  private Optional<Map<String, Object>> shown = Optional.empty();

  /**
   * @param directory created when there is something to write
   */
  public CounterexampleFiles(Path directory) {
    this.directory = directory;
  }

  /**
   * Deletes what earlier runs showed. The scenario of the last failure stays, so that one can still
   * repeat it when the program has changed.
   */
  public void clear() throws IOException {
    shown = Optional.empty();
    for (Path file : List.of(directory.resolve(MESSAGES), page())) {
      Files.deleteIfExists(file);
    }
  }

  /** Keeps the run of a failure for {@link #replay}, until the next attempt begins. */
  public void keepReplay(StepReport report, List<String> args) throws IOException {
    if (report.result() instanceof StepResult.Failed failed
        && failed.failure().replayed().isPresent()) {
      Files.createDirectories(directory);
      new ScenarioFile(Optional.empty(), args, failed.failure().replayed().get())
          .write(replay(report.step()));
    }
  }

  public void forgetReplay() throws IOException {
    for (Step step : Ladder.all()) {
      Files.deleteIfExists(replay(step));
    }
  }

  /**
   * The scenario that a project's test replays. It exists only if the last attempt failed there.
   */
  public Path replay(Step step) {
    return directory.resolve("replay-" + step.id() + ".json");
  }

  /** What the page of the last failure shows; empty if it has none. */
  public Optional<Map<String, Object>> shown() {
    return shown;
  }

  /**
   * A run whose messages are in the file of messages.
   *
   * @param transcript makes an excerpt of the messages, which includes those that a finding is
   *     about
   */
  public record Ran(Recording recording, Function<Finding, List<String>> transcript) {
    public Outcome outcome() {
      return recording.outcome();
    }
  }

  /** Runs a program, and writes the messages. */
  Ran run(Subject subject, Scenario scenario) throws IOException, InterruptedException {
    EventLoop loop = subject.loop();
    Transcript transcript = new Transcript(loop, Optional.empty());
    return run(transcript, Journal.NONE, journal -> subject.run(scenario, journal, loop));
  }

  /** Runs processes, and writes the messages, and beside them what the nodes log. */
  Ran run(Subject subject, RealRun run, Journal other) throws IOException, InterruptedException {
    EventLoop loop = subject.loop();
    Transcript transcript = new Transcript(loop, run.until());
    return run(transcript, other, journal -> subject.run(run, journal, loop, directory));
  }

  private Ran run(Transcript transcript, Journal other, Recording.Run<InterruptedException> run)
      throws IOException, InterruptedException {
    Recording recording =
        Recording.of(messages(), journal -> run.with(Tee.of(journal, transcript, other)));
    return new Ran(recording, transcript::lines);
  }

  /** Where runs that go side by side have their own files. */
  public Path ofRuns() {
    return directory.resolve("runs");
  }

  /** Takes over the messages and the logs of a run from its own directory. */
  Ran adopt(Ran ran, Path run) throws IOException {
    Path logs = Files.createDirectories(directory.resolve(LOGS));
    try (DirectoryStream<Path> old = Files.newDirectoryStream(logs, "*.log");
        DirectoryStream<Path> own = Files.newDirectoryStream(run, "*.log")) {
      for (Path log : old) {
        Files.delete(log);
      }
      for (Path log : own) {
        Files.move(log, logs.resolve(log.getFileName()));
      }
    }
    Files.move(ran.recording.journal(), messages(), StandardCopyOption.REPLACE_EXISTING);
    return new Ran(ran.recording.movedTo(messages()), ran.transcript);
  }

  /** Writes a scenario, so that one can repeat it. */
  Path write(Scenario scenario) throws IOException {
    new ScenarioFile(Optional.empty(), List.of(), scenario).write(scenario());
    return scenario();
  }

  /** Writes the page of a run whose messages are in the file of messages. */
  Path write(Ran ran, Optional<Trace> trace, String title, String command, Opening opening)
      throws IOException {
    Map<String, Object> results = Results.of(ran.outcome(), ran.recording.explanations(), command);
    Map<String, Object> data = RunPage.data(title, ran.recording, results, List.of());
    data.put("opening", opening);
    trace.ifPresent(inside -> data.put("trace", TraceData.of(inside)));
    RunPage.write(page(), data);
    shown = Optional.of(data);
    return page();
  }

  private Path scenario() {
    return directory.resolve("counterexample.json");
  }

  private Path page() {
    return directory.resolve("counterexample.html");
  }

  Path messages() throws IOException {
    return Files.createDirectories(directory).resolve(MESSAGES);
  }
}
