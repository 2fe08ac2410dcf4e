package glomers.workbench.cli;

import glomers.workbench.scenario.Setting;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The headings under which the help lists flags, in order. Picocli's argument groups have headings
 * too, but they can't span several mixins.
 */
enum HelpSection {
  PROGRAM("Program"),
  STEPS("Steps"),
  CLUSTER("Cluster and clients"),
  FAULTS("Faults"),
  SEARCH("Searching for failures"),
  EXHAUSTIVE("Exhaustive search"),
  OUTPUT("Output"),
  VERDICT("Verdict"),
  OTHER("Other flags");

  /** Assigns a flag to a section. On a class, it assigns all flags that the class declares. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface In {
    HelpSection value();
  }

  private final String heading;

  HelpSection(String heading) {
    this.heading = heading;
  }

  /** Renders a command's flags. Within a section, they keep the order of their declarations. */
  static String render(Help help) {
    Map<HelpSection, List<OptionSpec>> sections =
        help.commandSpec().options().stream()
            .filter(option -> !option.hidden())
            .collect(Collectors.groupingBy(HelpSection::of, TreeMap::new, Collectors.toList()));
    StringBuilder text = new StringBuilder();
    sections.forEach((section, options) -> {
      text.append("%n%s:%n".formatted(sections.size() == 1 ? "Flags" : section.heading));
      text.append(help.optionListExcludingGroups(options));
    });
    return text.toString();
  }

  private static HelpSection of(OptionSpec option) {
    if (option.userObject() instanceof Setting<?> setting) {
      return switch (setting.subject()) {
        case SIZE, OPERATIONS, SURROUNDINGS -> CLUSTER;
        case FAULTS -> FAULTS;
        case VERDICT -> VERDICT;
        case SEED -> SEARCH;
      };
    }
    Field field = (Field) option.userObject();
    return Optional.ofNullable(field.getAnnotation(In.class))
        .or(() -> Optional.ofNullable(field.getDeclaringClass().getAnnotation(In.class)))
        .map(In::value)
        .orElse(OTHER);
  }
}
