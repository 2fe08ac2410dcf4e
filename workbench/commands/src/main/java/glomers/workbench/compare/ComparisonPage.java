package glomers.workbench.compare;

import glomers.workbench.compare.ComparisonRuns.Entry;
import glomers.workbench.page.HtmlPage;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.report.Judgement;
import glomers.workbench.report.Results;
import glomers.workbench.report.ScenarioText;
import glomers.workbench.run.MissingValues;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.Targets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The page of a comparison: {@code comparison.html} in its directory of the store. */
final class ComparisonPage {
  private ComparisonPage() {}

  /**
   * Writes the page.
   *
   * @param notes the failures that the verdict leaves out, in sentences
   * @param command the command that repeats the comparison
   * @param detour the runs of the {@link Detour}; empty to leave it out
   */
  static void write(
      Path file,
      Grid grid,
      ExitStatus status,
      List<String> notes,
      String command,
      List<ComparedRun> detour)
      throws IOException {
    Lineup lineup = grid.lineup();
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("format", 1);
    data.put("valid?", status.verdict().toJson());
    data.put("text", status.text());
    data.put("notes", notes);
    data.put("command", command);
    data.put("programs", programs(lineup));
    data.put("panes", lineup.panes().stream().map(lineup.columns()::indexOf).toList());
    data.put("aimsAtTargets", lineup.aimsAtTargets());
    data.put("scenarios", scenarios(grid));
    data.put("detour", Journeys.of(detour).orElse(null));
    if (!grid.sweeps().isEmpty()) {
      data.put(
          "sweeps",
          lineup.columns().stream().map(grid.sweeps()::get).map(SweepStrips::of).toList());
    }
    List<String> names = lineup.columns().stream().map(it -> it.system().label()).toList();
    HtmlPage.write(file, "Comparison of " + String.join(", ", names), "comparison.js", data);
  }

  private static List<Object> programs(Lineup lineup) throws IOException {
    List<ComparedProgram> columns = lineup.columns();
    List<Optional<ProgramSource>> sources = new ArrayList<>();
    for (ComparedProgram program : columns) {
      sources.add(ProgramSource.of(program.system().origin()));
    }
    List<Object> maps = new ArrayList<>();
    for (ComparedProgram program : columns) {
      Map<String, Object> map = new LinkedHashMap<>();
      map.put("label", program.system().label());
      map.put("idea", program.ours().map(OurProgram::idea).orElse(""));
      map.put("args", program.system().args());
      map.put("isOurs", program.isOurs());
      map.put("notWrittenFor", program.notWrittenFor());
      map.put("before", lineup.reference(program).map(columns::indexOf).orElse(-1));
      if (!program.isOurs() && program.system().inProcess().isPresent()) {
        List<String> flags =
            lineup.compared().map(it -> List.of("--challenge", it.id())).orElse(List.of());
        map.put("learn", RepeatCommand.ofClimb(program.system(), flags));
      }
      Optional<ProgramSource> source = sources.get(columns.indexOf(program));
      if (source.isPresent()) {
        map.put("file", source.get().name());
        map.put("newer", source.get().newer());
        map.put("lines", source.get().lines().stream().map(ComparisonPage::line).toList());
        IntPredicate hasDiff = i -> lineup.hasDiff(columns.get(i), program);
        map.put("changes", changes(source.get(), hasDiff, sources));
      } else {
        map.put("whyNoCode", ProgramSource.whyNone(program.system().origin()));
      }
      maps.add(map);
    }
    return maps;
  }

  private static List<Object> line(SourceLine line) {
    return List.of(line.aside(), line.number(), line.text());
  }

  /** How a source differs from those of some columns in its language, by column. */
  private static Map<Integer, Object> changes(
      ProgramSource source, IntPredicate hasDiff, List<Optional<ProgramSource>> sources) {
    Map<Integer, Object> changes = new LinkedHashMap<>();
    for (int i = 0; i < sources.size(); i++) {
      Optional<ProgramSource> older = sources.get(i).filter(source::isInLanguageOf);
      if (hasDiff.test(i) && older.isPresent()) {
        changes.put(
            i,
            SourceChange.between(older.get().lines(), source.lines()).stream()
                .map(change -> List.of(change.start(), change.gone(), change.added()))
                .toList());
      }
    }
    return changes;
  }

  private static List<Object> scenarios(Grid grid) throws IOException {
    List<ComparedProgram> columns = grid.lineup().columns();
    List<Lesson> lessons = columns.stream().map(grid::lesson).toList();
    List<String> names = grid.entries().stream().map(Entry::settings).distinct().toList();
    List<Object> maps = new ArrayList<>();
    for (String name : names) {
      List<ComparedRun> runs = grid.runs(it -> it.settings().equals(name));
      List<ComparedRun> own =
          columns.stream().map(grid.lineup().all()::indexOf).map(runs::get).toList();
      Scenario scenario = own.get(0).row().outcome().scenario();
      Map<String, Object> map = new LinkedHashMap<>();
      map.put("name", ComparisonTable.displayName(name));
      map.put("heading", names.size() > 1 ? Overview.heading(own.get(0).row(), false) : null);
      map.put("settings", ScenarioText.settings(scenario));
      map.put("seed", Long.toString(scenario.seed())); // JavaScript would round a large number
      map.put("whoseTargets", Lesson.whoseTargets(lessons));
      map.put("isSwept", !grid.sweeps().isEmpty() && name.equals(grid.swept().get()));
      // A table has one row for targets, so programs with different targets get none.
      boolean isShared = lessons.stream().map(Lesson::judgedBy).distinct().count() == 1;
      map.put(
          "targets",
          scenario.targets().filter(any -> isShared).map(ComparisonPage::targets).orElse(null));
      map.put(
          "runs",
          IntStream.range(0, own.size()).mapToObj(i -> run(own.get(i), lessons.get(i))).toList());
      map.put("journeys", Journeys.of(own).orElse(null));
      maps.add(map);
    }
    return maps;
  }

  private static Map<String, Object> targets(Targets targets) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("challenge", Challenge.withTargets(targets).orElseThrow().id());
    map.put("msgs-per-op-under", targets.messagesPerOperation());
    map.put("median-ms-under", targets.medianMillis());
    map.put("max-ms-under", targets.maxMillis());
    return map;
  }

  private static Map<String, Object> run(ComparedRun run, Lesson lesson) {
    Map<String, Object> map = new LinkedHashMap<>(run.json());
    if (run.row().outcome().targets().isPresent()) { // these may differ from the JSON's targets
      String command = (String) ((Map<?, ?>) map.get("results")).get("command");
      map.put("results", Results.of(run.row().outcome(), List.of(), command));
    }

    if (Judgement.of(run.row().outcome()).isForValues()) {
      map.put("example", MissingValues.of(run.row().outcome()).getFirst());
    }
    map.put("intended", lesson.failsAsIntended(run.row()));
    map.put("completed", run.row().outcome().completed());
    map.put("strictFindings", run.row().outcome().strictFindings());
    return map;
  }
}
