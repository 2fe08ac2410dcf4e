package glomers.workbench.game;

import glomers.common.node.NodeProgram;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;
import java.util.function.Supplier;

/** What all games of a search have in common. Immutable. */
record Setup(Supplier<NodeProgram> program, List<String> args, Rules rules, Scenario scenario) {
  Setup(Supplier<NodeProgram> program, List<String> args, Rules rules) {
    this(
        program,
        args,
        rules,
        ScenarioBuilder.of(Challenge.C3B).nodes(rules.nodes()).topology(rules.topology()).build());
  }
}
