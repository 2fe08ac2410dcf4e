package glomers.workbench.cli;

import glomers.workbench.console.PartNames;
import glomers.workbench.program.OurProgram;
import glomers.workbench.report.ScenarioText;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ListResourceBundle;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help's tables: our programs, and the settings of the challenges. */
final class HelpTables {
  private static final String OWN =
      "%n        (our addition to the Gossip Glomers challenges)".formatted();

  private HelpTables() {}

  /** Adds headings to a command's help, and the tables that its arguments need. */
  static void show(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    UsageMessageSpec usage = spec.usageMessage().sortOptions(false);
    usage.descriptionHeading("%n").parameterListHeading("%nArguments:%n");
    usage.footerHeading(spec.helpCommand() ? "" : "%nExamples:%n");
    command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpSection::render);
    if (spec.positionalParameters().stream().anyMatch(it -> it.paramLabel().equals("PROGRAM"))) {
      add(command, "ourPrograms", help -> programs());
    }
    if (spec.findOption("--challenge") != null) {
      add(command, "challengeSettings", help -> challenges());
    }
  }

  private static void add(CommandLine command, String section, IHelpSectionRenderer table) {
    List<String> keys = new ArrayList<>(command.getHelpSectionKeys());
    keys.add(keys.indexOf(UsageMessageSpec.SECTION_KEY_FOOTER_HEADING), section);
    command.setHelpSectionKeys(keys);
    command.getHelpSectionMap().put(section, table);
  }

  private static String programs() {
    return OurProgram.ALL.stream()
        .map(program -> "  %-15s %s%n".formatted(program.name(), program.idea()))
        .collect(Collectors.joining("", "%nOur programs:%n".formatted(), ""));
  }

  private static String challenges() {
    String lines =
        Arrays.stream(Challenge.values())
            .map(challenge -> "  %-5s %s%n".formatted(name(challenge), settings(challenge)))
            .collect(Collectors.joining());
    return "%nSettings of the challenges:%n".formatted() + lines;
  }

  private static String name(Challenge challenge) {
    return challenge == Challenge.NONE ? "none" : challenge.id();
  }

  private static String settings(Challenge challenge) {
    String settings = ScenarioText.settings(ScenarioBuilder.of(challenge).build());
    return challenge.isOwn() ? settings + OWN : settings;
  }

  /** What stands for the names in the help. */
  static final class Names extends ListResourceBundle {
    @Override
    protected Object[][] getContents() {
      return new Object[][] {
        {"default-challenge", Challenge.DEFAULT.id()},
        {"tasks", String.join("|", PartNames.TASKS)},
        {"a-task", PartNames.ANY_TASK}
      };
    }
  }
}
