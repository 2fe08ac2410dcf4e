package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.page.HtmlPage;
import glomers.workbench.program.OurProgram;
import glomers.workbench.report.Judgement;
import glomers.workbench.report.ProgramSweep;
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
public final class ComparisonPage {
  private ComparisonPage() {}

  /**
   * What the page says first.
   *
   * @param text what the verdict is about, in words
   * @param notes the failures that the verdict leaves out, in sentences
   * @param command the command that repeats the comparison
   */
  public record Heading(Verdict verdict, String text, List<String> notes, String command) {}

  /**
   * Writes the page.
   *
   * @param runs the runs of all programs in one scenario, in the order of {@link Lineup#all}, then
   *     those in the next
   * @param detour the runs of the {@link Detour}; empty to leave it out
   * @param swept the name of the scenario of the sweeps
   * @param sweeps the runs of each program with many seeds; empty if there is only one seed
   */
  public static void write(
      Path file,
      Heading heading,
      Lineup lineup,
      List<ComparedRun> runs,
      List<ComparedRun> detour,
      String swept,
      Map<ComparedProgram, ProgramSweep> sweeps)
      throws IOException {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("format", 1);
    data.put("valid?", heading.verdict.toJson());
    data.put("text", heading.text);
    data.put("notes", heading.notes);
    data.put("command", heading.command);
    data.put("programs", programs(lineup));
    data.put("panes", lineup.panes().stream().map(lineup.columns()::indexOf).toList());
    data.put("aimsAtTargets", lineup.aimsAtTargets());
    data.put("scenarios", scenarios(lineup, runs, sweeps.isEmpty() ? "" : swept));
    data.put("detour", Journeys.of(detour).orElse(null));
    if (!sweeps.isEmpty()) {

      data.put("sweeps", lineup.columns().stream().map(sweeps::get).map(SweepStrips::of).toList());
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

  private static List<Object> scenarios(Lineup lineup, List<ComparedRun> runs, String swept)
      throws IOException {
    Map<String, List<ComparedRun>> byScenario = new LinkedHashMap<>();
    for (ComparedRun run : runs) {
      byScenario.computeIfAbsent(run.row().settings(), name -> new ArrayList<>()).add(run);
    }
    List<Integer> order = lineup.columns().stream().map(lineup.all()::indexOf).toList();
    List<Lesson> lessons = new ArrayList<>();
    for (int i : order) {
      lessons.add(
          new Lesson(
              lineup.all().get(i),
              byScenario.values().stream().map(it -> it.get(i).row()).toList()));
    }
    List<Object> maps = new ArrayList<>();
    for (Map.Entry<String, List<ComparedRun>> entry : byScenario.entrySet()) {
      List<ComparedRun> own = order.stream().map(entry.getValue()::get).toList();
      Scenario scenario = own.get(0).row().outcome().scenario();
      Map<String, Object> map = new LinkedHashMap<>();
      map.put("name", ComparisonTable.displayName(entry.getKey()));
      map.put("heading", byScenario.size() > 1 ? Overview.heading(own.get(0).row(), false) : null);
      map.put("settings", ScenarioText.settings(scenario));
      map.put("seed", Long.toString(scenario.seed())); // JavaScript would round a large number
      map.put("whoseTargets", Lesson.whoseTargets(lessons));
      map.put("isSwept", entry.getKey().equals(swept));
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
