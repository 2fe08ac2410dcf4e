package glomers.workbench.scenario.file;

import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.Format;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Settings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a scenario as a person would: one field or event per line, and no field that has its
 * default.
 */
final class ScenarioPrinter {
  private static final JsonMapper JSON = new JsonMapper();

  private ScenarioPrinter() {}

  static String print(ScenarioFile file) {
    Map<String, String> fields = new LinkedHashMap<>();
    file.program().ifPresent(program -> fields.put("program", json(program)));
    if (!file.args().isEmpty()) {
      fields.put("args", json(file.args()));
    }
    for (Setting<?> setting : Settings.BY_SUBJECT) {
      setting.field(file.scenario()).ifPresent(field -> fields.put(setting.name(), json(field)));
    }
    Schedule schedule = file.scenario().schedule();
    schedule
        .operations()
        .ifPresent(all -> fields.put("operations", lines(all, ScenarioPrinter::fields)));
    schedule.faults().ifPresent(all -> fields.put("faults", lines(all, ScenarioPrinter::fields)));
    return fields.entrySet().stream()
        .map(field -> "  " + json(field.getKey()) + ": " + field.getValue())
        .collect(Collectors.joining(",\n", "{\n", "\n}\n"));
  }

  private static Map<String, Object> fields(ScheduledOperation operation) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("at", time(operation.atNanos()));
    fields.put("node", operation.node());
    operation
        .broadcast()
        .ifPresentOrElse(value -> fields.put("broadcast", value), () -> fields.put("read", true));
    return fields;
  }

  private static Map<String, Object> fields(ScheduledFault scheduled) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("fault", scheduled.fault().kind().toString());
    fields.put("from", time(scheduled.fromNanos()));
    fields.put("to", time(scheduled.toNanos()));
    Fault fault = scheduled.fault();
    switch (fault.kind().target()) {
      case LINKS -> fields.put("cut", texts(fault.links()));
      case NODES -> {
        fields.put("nodes", fault.nodes());
        if (fault.atOutput() > 0) {
          fields.put("at-output", fault.atOutput());
        }
      }
      case SHARE -> {
        fields.put("percent", fault.percent());
        if (!scheduled.followsSeed() || fault.seed() != 0) {
          fields.put("seed", fault.seed());
        }
      }
      case ALL -> {}
    }
    return fields;
  }

  /** The links as text; a link that is cut in both directions is written once, with {@code <->}. */
  private static List<String> texts(Collection<Link> links) {
    List<String> texts = new ArrayList<>();
    for (Link link : links) {
      if (!links.contains(new Link(link.to(), link.from()))) {
        texts.add(link.toString());
      } else if (link.from().compareTo(link.to()) < 0) {
        texts.add(link.from() + " <-> " + link.to());
      }
    }
    return texts;
  }

  private static Object time(long nanos) {
    return Format.SECONDS.write().apply(nanos);
  }

  private static <T> String lines(List<T> events, Function<T, Map<String, Object>> fields) {
    return events.isEmpty()
        ? "[]"
        : events.stream()
            .map(event -> json(fields.apply(event)))
            .collect(Collectors.joining(",\n    ", "[\n    ", "\n  ]"));
  }

  /** A field as a {@link Format} writes it. */
  private static String json(Object field) {
    if (field instanceof Map<?, ?> fields) {
      return fields.entrySet().stream()
          .map(each -> json(each.getKey()) + ": " + json(each.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (field instanceof Collection<?> elements) {
      return elements.stream()
          .map(ScenarioPrinter::json)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    // As bytes: only then half a surrogate pair, which no file can hold, is escaped.
    return field instanceof Double number
        ? Format.plain(number)
        : new String(JSON.writeValueAsBytes(field), StandardCharsets.UTF_8);
  }
}
