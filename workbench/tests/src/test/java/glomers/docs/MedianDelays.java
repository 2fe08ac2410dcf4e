package glomers.docs;

import glomers.acceptance.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import tools.jackson.databind.json.JsonMapper;

/** The median delays of the thirty runs behind the costs that {@code compare} prints, by seed. */
record MedianDelays(List<Run> runs) {
  private static final int DOT = 10; // the distance between dots, in pixels
  private static final int MILLIS_PER_PIXEL = 14;

  /** One seed's median delays, in milliseconds. */
  record Run(long origin, long flood) {
    boolean isHelped() {
      return origin > 0 && flood == 0;
    }
  }

  static MedianDelays measure(Path directory) throws Exception {
    String command = "compare 3c-origin 3c-flood --challenge 3c --seeds 30 --json --no-report";
    List<Long> delays =
        CommandRun.of(directory, command.split(" ", -1))
            .output()
            .lines()
            .filter(line -> line.startsWith("{"))
            .map(line -> JsonMapper.shared().readTree(line).get("half-ms").asLong())
            .toList();
    List<Run> runs = new ArrayList<>();
    for (int i = 0; i < delays.size(); i += 2) {
      runs.add(new Run(delays.get(i), delays.get(i + 1)));
    }
    return new MedianDelays(runs);
  }

  /** Draws each run as a dot, in the colours of the other drawings. */
  String chart() throws Exception {
    String drawing = Files.readString(PagesTest.HOME.resolve("docs/pictures/06-growth.svg"));
    String style = drawing.substring(drawing.indexOf("<style>"), drawing.indexOf("<defs>"));
    StringBuilder marks = new StringBuilder();
    marks.append(row("3c-origin", Run::origin, 90));
    marks.append(row("3c-flood", Run::flood, 210));
    marks.append(text(110, 234, "small note", "exactly 0"));
    for (int seconds = 1; seconds <= 7; seconds++) {
      marks.append(text(x(1000L * seconds), 234, "small note", seconds + " s"));
    }
    return """
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 700 270" width="700" height="270" role="img" aria-label="The median delay of each of thirty runs, with and without flooding.">
    <title>Thirty runs, with and without flooding</title>
    %s<rect class="paper" width="700" height="270"/>
    %s<text class="small note" x="350" y="258">Each dot is one run, placed at its median delay. Flooding brings the blue runs to zero.</text>
    </svg>
    """
        .formatted(style, marks);
  }

  /** Draws the runs above an axis. The zeros form a pile, and other close dots are stacked. */
  private String row(String name, ToLongFunction<Run> delay, int axis) {
    List<Run> sorted =
        runs.stream().sorted(Comparator.comparingLong(delay).thenComparing(Run::isHelped)).toList();
    List<Long> delays = sorted.stream().map(delay::applyAsLong).toList();
    StringBuilder row = new StringBuilder(text(14, axis - 4, "name left", name));
    row.append("<path class=\"link\" d=\"M88 %1$sH132M142 %1$sH688\"/>\n".formatted(axis));
    int zeros = Collections.frequency(delays, 0L);
    int level = 0;
    for (int i = 0; i < delays.size(); i++) {
      boolean isClose = i > zeros && x(delays.get(i)) - x(delays.get(i - 1)) < DOT;
      level = i < zeros ? i / 4 : isClose ? level + 1 : 0;
      int x = x(delays.get(i)) - (i < zeros ? (3 - i % 4) * DOT : 0);
      String colour = sorted.get(i).isHelped() ? "head" : "node";
      row.append(
          "<circle class=\"%s\" r=\"4\" cx=\"%s\" cy=\"%s\"/>\n"
              .formatted(colour, x, axis - 7 - level * DOT));
    }
    long middle = (delays.get(delays.size() / 2 - 1) + delays.get(delays.size() / 2)) / 2;
    row.append(
        "<path class=\"client\" d=\"M%s %sv18m-4-6l4 6l4-6\"/>\n".formatted(x(middle), axis - 66));
    return row + text(x(middle) + 10, axis - 56, "name left", "the middle: " + middle + " ms");
  }

  /** Zero stands apart from the scale, so that a short delay can't be mistaken for it. */
  private static int x(long millis) {
    return millis == 0 ? 125 : 140 + (int) (millis / MILLIS_PER_PIXEL);
  }

  private static String text(int x, int y, String style, String text) {
    return "<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n".formatted(style, x, y, text);
  }
}
