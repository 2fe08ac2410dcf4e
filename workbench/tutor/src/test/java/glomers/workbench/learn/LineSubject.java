package glomers.workbench.learn;

import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.lines.LineCluster;
import glomers.workbench.lines.LineProgram;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.TestRun;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** A line program, which climbs the ladder as a process does, but in virtual time. */
record LineSubject(String name, Supplier<LineProgram> lines) implements Subject {
  @Override
  public SystemUnderTest program() {
    return SystemUnderTest.executable(name, Path.of(name), List.of());
  }

  @Override
  public EventLoop loop() {
    return EventLoop.virtual();
  }

  @Override
  public Outcome run(Scenario scenario, Journal journal, EventLoop loop)
      throws InterruptedException {
    LineCluster cluster = new LineCluster(loop, scenario.nodeIds(), lines);
    return new TestRun(scenario, loop, cluster, Timeouts.MAELSTROM, operation -> {}, journal).run();
  }
}
