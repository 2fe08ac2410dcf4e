package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.program.SourceLines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A line of the program's source in an {@link InterleavingTable}. Not thread-safe. */
final class TableLine {
  private static final int MAX_CODE_CHARS = 56;

  /** Matches source code that appears to use a call's result, such as {@code if (set.add(x))}. */
  private static final Pattern USES_RESULT = Pattern.compile("if |while |return|[=?&|]");

  /** Matches a getter's return statement. The table shows the getter's caller instead. */
  private static final Pattern SIMPLE_RETURN = Pattern.compile("(?U)return [\\w.]+(\\(\\))?;");

  final int thread;
  private final Site site;
  private final SourceLocation location;
  private final String code;
  private final List<ExecutedLine> executed = new ArrayList<>();
  private String annotation = "";

  private TableLine(int thread, Site site, SourceLocation location, SourceLines source) {
    this.thread = thread;
    this.site = site;
    this.location = location;
    this.code = codeAt(location, site, source);
  }

  static TableLine of(int thread, Site site, SourceLocation caller, SourceLines source) {
    boolean isShown =
        !caller.isKnown()
            || !SIMPLE_RETURN.matcher(codeAt(site.location(), site, source)).matches();
    return new TableLine(thread, site, isShown ? site.location() : caller, source);
  }

  private static String codeAt(SourceLocation location, Site site, SourceLines source) {
    return source
        .codeAt(location)
        .map(line -> line.replaceFirst("\\s*//.*", ""))
        .orElse(site.method());
  }

  void add(ExecutedLine line, Site lineSite) {
    executed.add(line);
    if (annotation.isEmpty() || line.isOldValue) {
      annotation = annotationOf(line, lineSite);
    }
  }

  SourceLocation location() {
    return location;
  }

  boolean has(ExecutedLine line) {
    return executed.contains(line);
  }

  boolean isSame(TableLine other) {
    return thread == other.thread && location.equals(other.location);
  }

  boolean hasNoAnnotation() {
    return annotation.isEmpty();
  }

  private static String annotationOf(ExecutedLine line, Site site) {
    if (line.waitsForLock) {
      return "  // waits for the lock";
    } else if (line.value.isEmpty()) {
      return "";
    }
    String name = site.field() == null ? site.call().name() : site.field().name();
    return "  // " + name + ": " + line.value + (line.isOldValue ? ", an old value" : "");
  }

  /**
   * Returns the text of this line's table cell: its location, its code, and any annotation, such as
   * the value that it read.
   *
   * @param table all lines of the table
   * @param label formats a source location for display
   */
  String text(List<TableLine> table, Function<SourceLocation, String> label) {
    boolean isUsed = !site.call().writes() || USES_RESULT.matcher(code).find();
    String shown =
        code.length() > MAX_CODE_CHARS ? code.substring(0, MAX_CODE_CHARS - 1) + "…" : code;
    return label.apply(location)
        + "  "
        + shown
        + (isUsed ? annotation : "")
        + replacementNote(table);
  }

  /**
   * Returns a note such as "changes the old `values`, which step 3 replaced" if this line modifies
   * an object that another thread has replaced; otherwise an empty string.
   */
  private String replacementNote(List<TableLine> table) {
    for (ExecutedLine line : executed) {
      for (int i = 0; i < table.size(); i++) {
        if (line.replacedBy != null && table.get(i).has(line.replacedBy)) {
          return "  // changes the old `%s`, which step %s replaced"
              .formatted(line.replacedField, i + 1);
        }
      }
    }
    return "";
  }
}
