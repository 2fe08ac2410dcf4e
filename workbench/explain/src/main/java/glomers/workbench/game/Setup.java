package glomers.workbench.game;

import glomers.common.node.NodeProgram;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;
import java.util.function.Supplier;

/** A program and the rules: what the games against it have in common. Immutable. */
public record Setup(
    Supplier<NodeProgram> program, List<String> args, Rules rules, Scenario scenario) {
  public Setup(Supplier<NodeProgram> program, List<String> args, Rules rules) {
    this(
        program,
        args,
        rules,
        ScenarioBuilder.of(Challenge.C3B).nodes(rules.nodes()).topology(rules.topology()).build());
  }
}
