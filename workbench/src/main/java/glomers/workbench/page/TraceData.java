package glomers.workbench.page;

import glomers.workbench.program.SourceFile;
import glomers.workbench.trace.Trace;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A trace as part of a page's data. {@code trace.js} describes the format. */
public final class TraceData {
  private TraceData() {}

  public static Map<String, Object> of(Trace trace) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("node", trace.node());
    data.put("rows", trace.rows().stream().map(TraceData::row).toList());
    trace.mark().ifPresent(mark -> data.put("sentence", mark.sentence()));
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

  private static List<Object> row(Trace.Row row) {
    return List.of(
        row.node(),
        row.event(),
        row.seconds(),
        row.title(),
        row.place().file(),
        row.place().line(),
        row.text(),
        row.weight() == Trace.Weight.MARKED);
  }
}
