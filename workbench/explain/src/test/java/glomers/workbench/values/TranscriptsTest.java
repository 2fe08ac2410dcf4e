package glomers.workbench.values;

import static glomers.workbench.golden.GoldenFile.assertGolden;

import glomers.workbench.scenario.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Scanner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Explains runs that were written by hand. Each line of a transcript is a call of {@link HandMade},
 * or a question about a value. The lines that begin with {@code >} are the answers.
 */
@Tag("golden")
class TranscriptsTest {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS).build();

  @TempDir private Path directory;

  static List<Path> transcripts() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/golden/TranscriptsTest"))) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void the_answers_are_those_of_the_transcript(Path file) throws IOException {
    StringBuilder text = new StringBuilder();
    HandMade run = null;
    for (String line : Files.readAllLines(file)) {
      Scanner in = new Scanner(line);
      String verb = in.hasNext() ? in.next() : "#";
      text.append(verb.equals(">") ? "" : line + "\n");
      List<String> answer = List.of();
      switch (verb) {
        case "#", ">" -> {}
        case "nodes" -> run = HandMade.nodes(in.nextInt());
        case "explain" -> answer = run.explain(in.nextLong(), directory).sentences();
        case "seen" -> {
          Explanation it = run.explain(in.nextLong(), directory);
          answer = Stream.concat(it.seen().stream(), it.end().stream()).toList();
        }
        case "why" -> answer = run.why(in.nextLong(), directory);
        case "cause" -> answer = List.of(run.explain(in.nextLong(), directory).cause());
        default -> add(verb, in, run);
      }
      answer.forEach(sentence -> text.append("> " + sentence + "\n"));
    }
    assertGolden(file, text.toString());
  }

  private static void add(String verb, Scanner in, HandMade run) {
    switch (verb) {
      case "broadcast" -> run.broadcast(in.nextLong(), in.next(), in.nextLong(), in.nextLong());
      case "unacknowledged" -> run.unacknowledged(in.nextLong(), in.next(), in.nextLong());
      case "read" -> run.read(in.next(), in.nextLong(), JSON.readValue(rest(in), Object[].class));
      case "overlapping-reads" ->
          run.overlappingReads(in.next(), in.nextLong(), in.nextLong(), in.nextLong());
      case "unanswered-read" -> run.unansweredRead(in.next(), in.nextLong());
      case "failed-read" ->
          run.failedRead(in.next(), in.nextLong(), JSON.readValue(rest(in), Object.class));
      case "end" -> run.end();
      case "fault" -> {
        FaultKind kind = FaultKind.valueOf(in.next().toUpperCase(Locale.ROOT).replace('-', '_'));
        long begin = in.nextLong();
        long end = in.nextLong();
        run.fault(kind, rest(in), begin, end);
      }
      case "crash" -> run.crash(in.next(), in.nextLong(), in.nextLong());
      case "delivered" ->
          run.delivered(in.next(), in.next(), in.nextLong(), in.nextLong(), rest(in));
      case "lost" ->
          run.lost(in.next(), in.next(), in.nextLong(), in.findInLine("[^{]+").strip(), rest(in));
      case "under-way" -> run.underWay(in.next(), in.next(), in.nextLong(), rest(in));
      case "copy" -> run.copy();
      case "unread-after" -> run.unreadAfter(in.next(), in.nextLong());
      case "silenced" -> run.silenced(in.next());
      default -> throw new IllegalArgumentException("a transcript can't have " + verb);
    }
  }

  private static String rest(Scanner in) {
    return in.nextLine().strip();
  }
}
