package glomers.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.analyze.history.HistoryReader;
import glomers.workbench.analyze.history.MalformedHistoryException;
import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Reasons;
import glomers.workbench.finding.Finding;
import glomers.workbench.history.Failures;
import glomers.workbench.history.History;
import glomers.workbench.history.HistoryWriter;
import glomers.workbench.history.Operation;
import glomers.workbench.message.Packet;
import glomers.workbench.report.EdnPrinter;
import glomers.workbench.report.Judgement;
import glomers.workbench.report.ResultRows;
import glomers.workbench.report.Results;
import glomers.workbench.report.VerdictText;
import glomers.workbench.values.Explainer;
import glomers.workbench.values.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.parser.Parsers;

/** Stored histories, which {@code glomers analyze} judges. */
final class Histories {
  private static final List<List<String>> JSON =
      Generator.tokens(
          """
          {"index":0,"time":1,"process":0,"type":"invoke","f":"broadcast","value":0}
          {"index":1,"time":2,"process":0,"type":"ok","f":"broadcast","value":0}
          {"index":2,"time":3,"process":1,"type":"invoke","f":"read","value":null}
          {"index":3,"time":4,"process":1,"type":"ok","f":"read","value":[0]}
          """,
          """
          {"index":0,"time":1,"process":0,"type":"invoke","f":"broadcast","value":0}
          {"index":1,"time":2,"process":0,"type":"info","f":"broadcast","value":0,"error":"timeout"}
          {"index":2,"time":3,"process":"nemesis","type":"info","f":"start-partition","value":"n0"}
          {"index":3,"time":4,"process":1,"type":"ok","f":"read","value":[0,5]}
          {"index":4,"time":5,"process":1,"type":"ok","f":"read","value":{"first":1,"of":3,"then":[7]}}
          {"index":5,"time":6,"process":2,"type":"ok","f":"read","value":[]}
          """);

  private static final List<List<String>> EDN =
      Generator.tokens(
          """
          {:process 0, :type :invoke, :f :broadcast, :value 0, :index 0, :time 1}
          {:process 0, :type :ok, :f :broadcast, :value 0, :index 1, :time 2}
          {:process 1, :type :ok, :f :read, :value [0 1.5 "a"], :index 2, :time 3}
          """,
          """
          [#jepsen.history.Op{:process :nemesis, :type :info, :f :start, :value nil, :time 3}
           #jepsen.history.Op{:process 1, :type :fail, :f :read, :value nil, :time 4, :error [:a "b"]}
           #jepsen.history.Op{:process 1, :type :ok, :f :read, :value #{5 6N}, :time 5}]
          """);

  private static final List<List<String>> READS =
      Generator.tokens(
          Messages.message("n0", "\"type\":\"read_ok\",\"in_reply_to\":1,\"messages\":[1,2,3]"),
          Messages.message("n0", "\"type\":\"read_ok\",\"messages\":[1,\"a\",{\"b\":2.50},3]"));

  private static final int MAX_READS = 6;

  private final Path json = Files.createTempFile("history", ".jsonl");
  private final Path edn = Files.createTempFile("history", ".edn");

  Histories() throws IOException {
    json.toFile().deleteOnExit();
    edn.toFile().deleteOnExit();
  }

  /** A history is judged, written and read again, or refused with the place and the reason. */
  boolean areJudgedOrRefused(Generator generator) throws Exception {
    boolean inEdn = generator.once(2);
    Path file = inEdn ? edn : json;
    Files.deleteIfExists(file); // some file systems are slow to write a file again
    Files.write(file, generator.bytes(inEdn ? EDN : JSON));
    List<Operation> history;
    try {
      history = read(file);
    } catch (MalformedHistoryException e) {
      assertThat(e.getMessage()).startsWith(file + ":");
      Property.checkReason(e.getMessage());
      return false;
    }
    judge(history);
    if (!inEdn) { // EDN has kinds of numbers that JSON lacks
      assertThat(writtenAndRead(history)).isEqualTo(history);
    }
    return true;
  }

  /** What nodes show in a run, of whatever kind, is read from the file as it was recorded. */
  boolean areReadAsRecorded(Generator generator) throws Exception {
    List<Operation> written = new ArrayList<>();
    History history = new History(() -> written.size(), written::add);
    for (int i = generator.below(MAX_READS); i >= 0; i--) {
      String node = generator.oneOf(List.of("n0", "n1"));
      shown(generator).ifPresent(values -> history.read(node.equals("n0") ? 0 : 1, node, values));
    }
    if (written.isEmpty()) {
      return false;
    }
    assertThat(writtenAndRead(written)).isEqualTo(written);
    judge(written);
    return true;
  }

  private static Optional<List<?>> shown(Generator generator) {
    try {
      return Packet.parse(Messages.line(generator, READS)).values();
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }

  private static List<Operation> read(Path file) throws IOException, MalformedHistoryException {
    List<Operation> history = new ArrayList<>();
    HistoryReader.read(file, history::add);
    return history;
  }

  private List<Operation> writtenAndRead(List<Operation> history) throws Exception {
    Files.deleteIfExists(json);
    try (HistoryWriter writer = new HistoryWriter(json)) {
      history.forEach(writer);
    }
    return read(json);
  }

  /** As the command does. Both files of results say the same. */
  private static void judge(List<Operation> history) {
    CheckResult result = CheckResult.of(history);
    List<Finding> reasons =
        Reasons.of(history, result, Failures.withoutCrashes(process -> "n" + process));
    List<Explanation> explanations = Explainer.explain(history, result.workload());
    assertThat(
            VerdictText.block(
                Judgement.ofStored(
                    result.verdict(),
                    reasons,
                    result.workload().lost().size(),
                    result.workload().attempts(),
                    Optional.empty()),
                List.of(),
                explanations,
                ResultRows.of(result, 0),
                result.stats(),
                VerdictText.STRICT))
        .isNotBlank();
    Map<String, Object> results = Results.of(result, reasons, explanations, "repeat");
    Object printed =
        Parsers.newParser(Parsers.defaultConfiguration())
            .nextValue(Parsers.newParseable(EdnPrinter.print(results)));
    assertThat(((Map<?, ?>) printed).get(Keyword.newKeyword("command"))).isEqualTo("repeat");
    assertThat(((Map<?, ?>) printed)).hasSameSizeAs(results);
    assertThat(Results.json(results)).startsWith("{");
  }
}
