package glomers.workbench.trace;

import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.file.ScenarioFile;
import java.util.List;
import java.util.Optional;

/** A run of a program whose argument chooses its mistake, and the trace of that run. */
record Traced(Outcome outcome, Optional<Trace> trace) {
  static Traced of(LoadedProgram program, String mistake, Scenario scenario) throws Exception {
    Outcome outcome = Simulation.run(scenario, program, mistake);
    SystemUnderTest system =
        SystemUnderTest.simulated(program.compiled().project(), program, List.of(mistake));
    return new Traced(outcome, Tracer.of(system, outcome));
  }

  /** Parses a scenario file that has single quotes instead of double quotes. */
  static Scenario scenario(String json) throws Exception {
    return ScenarioFile.parse("test", json.replace('\'', '"')).scenario();
  }

  String text() {
    return String.join("\n", trace.orElseThrow().lines(120));
  }

  /** Returns the message of the finding that aborted the run. */
  String original() {
    return outcome.abortedBy().orElseThrow().message();
  }

  /** Returns the same message, corrected by the trace. */
  String reworded() {
    return trace.orElseThrow().reword(outcome.abortedBy().orElseThrow()).message();
  }
}
