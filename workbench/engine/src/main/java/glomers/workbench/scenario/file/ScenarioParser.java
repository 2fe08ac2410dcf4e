package glomers.workbench.scenario.file;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Format;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Parses the JSON of a scenario file. */
final class ScenarioParser {
  private static final Predicate<String> IS_LINK =
      Pattern.compile("\\S+ (->|<->) \\S+").asMatchPredicate();

  private static final Format<List<String>> LINKS =
      Format.texts("a list of links, such as [\"n0 -> n1\", \"n1 <-> n2\"]")
          .onlyIf(texts -> !texts.isEmpty() && texts.stream().allMatch(IS_LINK));

  private static final Format<List<String>> NODES =
      Format.texts("a list of nodes, such as [\"n0\"]").onlyIf(nodes -> !nodes.isEmpty());

  private static final Format<Long> PERCENT = Format.whole(1, 100);

  private static final Format<Long> OUTPUT = Format.whole(1, Integer.MAX_VALUE);

  private ScenarioParser() {}

  static ScenarioFile parse(String file, JsonNode root) throws MalformedScenarioException {
    ScenarioFields fields = ScenarioFields.of(file, root);
    fields.value("about", Format.text("a string"));
    Optional<String> program =
        fields.value("program", Format.text("a program's name, such as \"3b\""));
    List<String> args =
        fields
            .value("args", Format.texts("a list of strings"), verbatim -> verbatim)
            .orElse(List.of());
    Schedule schedule = schedule(fields);
    ScenarioBuilder scenario = ScenarioBuilder.of(Challenge.NONE).schedule(schedule);
    for (Setting<?> setting : Settings.BY_SUBJECT) {
      Optional<String> writtenOut = setting.whyWrittenOut(schedule);
      if (writtenOut.isPresent() && fields.has(setting.name())) {
        throw fields.wrong(writtenOut.get() + ", so remove the field \"" + setting.name() + '"');
      }
      read(setting, fields, scenario);
    }
    if (fields.has(Settings.NODES.name()) && fields.has(Settings.NODE_COUNT.name())) {
      throw fields.wrong("specify either \"nodes\" or \"node-count\", not both");
    }
    if (!fields.has(Settings.TIME_LIMIT.name())) {
      scenario.fitTimeLimitToSchedule();
    }
    fields.checkNoOthers();
    try {
      return new ScenarioFile(program, args, scenario.build());
    } catch (IllegalArgumentException e) {
      throw fields.wrong(e.getMessage().replaceAll("(?<!\\S)--([a-z-]+)", "\"$1\""));
    }
  }

  private static <T> void read(Setting<T> setting, ScenarioFields fields, ScenarioBuilder scenario)
      throws MalformedScenarioException {
    fields.value(setting.name(), setting.format()).ifPresent(value -> setting.set(scenario, value));
  }

  private static Schedule schedule(ScenarioFields fields) throws MalformedScenarioException {
    Optional<List<ScenarioFields>> operations =
        fields.objects("operations", "a list of operations");
    Optional<List<ScenarioFields>> faults = fields.objects("faults", "a list of faults");
    return new Schedule(
        operations.isEmpty() ? Optional.empty() : Optional.of(invocations(operations.get())),
        faults.isEmpty() ? Optional.empty() : Optional.of(faults(faults.get())));
  }

  private static List<ScheduledOperation> invocations(List<ScenarioFields> operations)
      throws MalformedScenarioException {
    List<ScheduledOperation> invocations = new ArrayList<>();
    for (ScenarioFields operation : operations) {
      long at = operation.needed("at", Format.SECONDS);
      String node = operation.needed("node", Format.text("a node, such as \"n0\""));
      boolean read = operation.value("read", Format.FLAG).orElse(false);
      Optional<Long> value = operation.value("broadcast", Format.whole(0, Long.MAX_VALUE));
      if (read == value.isPresent()) {
        throw operation.wrong("specify either \"broadcast\": VALUE or \"read\": true");
      }
      operation.checkNoOthers();
      invocations.add(new ScheduledOperation(at, node, value));
    }
    return invocations;
  }

  private static List<ScheduledFault> faults(List<ScenarioFields> faults)
      throws MalformedScenarioException {
    List<ScheduledFault> scheduled = new ArrayList<>();
    for (ScenarioFields fault : faults) {
      long from = fault.needed("from", Format.SECONDS);
      long to = fault.needed("to", Format.SECONDS);
      Fault.Kind kind = fault.needed("fault", Format.oneOf("FAULT", Fault.Kind.all()));
      try {
        boolean followsSeed = kind.target() == FaultKind.Target.SHARE && !fault.has("seed");
        scheduled.add(new ScheduledFault(from, to, fault(kind, fault), followsSeed));
      } catch (IllegalArgumentException e) {
        throw fault.wrong(e.getMessage());
      }
      fault.checkNoOthers();
    }
    return scheduled;
  }

  private static Fault fault(Fault.Kind kind, ScenarioFields fields)
      throws MalformedScenarioException {
    return switch (kind.target()) {
      case LINKS -> Fault.cut(kind, links(fields.needed("cut", LINKS)));
      case NODES -> {
        long atOutput = kind.crashes() ? fields.value("at-output", OUTPUT).orElse(0L) : 0;
        yield Fault.stop(kind, fields.needed("nodes", NODES), Math.toIntExact(atOutput));
      }
      case SHARE ->
          Fault.sampled(
              kind,
              Math.toIntExact(fields.needed("percent", PERCENT)),
              fields.value("seed", Settings.SEED.format()).orElse(0L));
      case ALL -> Fault.slow();
    };
  }

  private static List<Link> links(List<String> texts) {
    List<Link> links = new ArrayList<>();
    for (String text : texts) {
      String[] words = text.split(" ", -1);
      links.add(new Link(words[0], words[2]));
      if (words[1].equals("<->")) {
        links.add(new Link(words[2], words[0]));
      }
    }
    return links;
  }
}
