package glomers.workbench.page;

import glomers.workbench.program.SourceFile;
import glomers.workbench.text.Lines;
import glomers.workbench.trace.Trace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts a trace to data for a page. {@code trace.js} documents the format. */
public final class TraceData {
  private TraceData() {}

  public static Map<String, Object> of(Trace trace) {
    Map<String, Object> data = new LinkedHashMap<>();
    List<Trace.Passage> shown =
        trace.lap().isPresent()
            ? trace.passages().stream().filter(Trace.Passage::isSelected).toList()
            : trace.shownPassages(Lines.TABLE_WIDTH);
    data.put(
        "events",
        trace.passages().stream().map(passage -> event(passage, shown.contains(passage))).toList());
    trace.mark().ifPresent(mark -> data.put("sentence", mark.sentence()));
    trace.lap().ifPresent(lap -> data.put("lap", lap.conclusion()));
    Map<String, String> sources = new LinkedHashMap<>();
    for (SourceFile source : trace.sources()) {
      Path name = source.path().getFileName();
      if (trace.sources().stream().filter(other -> other.path().endsWith(name)).count() == 1) {
        sources.put(name.toString(), source.text());
      }
    }
    data.put("sources", sources);
    return data;
  }

  private static List<Object> event(Trace.Passage event, boolean isShown) {
    Map<String, List<Integer>> executedLines = new LinkedHashMap<>();
    event
        .lines()
        .forEach(line ->
            executedLines.computeIfAbsent(line.file(), any -> new ArrayList<>()).add(line.line()));
    List<List<Object>> rows = event.rows().stream().map(TraceData::row).toList();
    return List.of(event.node(), event.seconds(), event.title(), isShown, rows, executedLines);
  }

  private static List<Object> row(Trace.Row row) {
    String text = row.text() + row.describeCallers("");
    return List.of(
        row.location().file(), row.location().line(), text, row.rank() == Trace.Rank.MARKED);
  }
}
