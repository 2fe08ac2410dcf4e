package glomers.workbench.cli;

import glomers.workbench.console.PartNames;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.program.OurProgram;
import glomers.workbench.scenario.Challenge;
import java.util.Iterator;

/** The words that a shell can complete, for arguments whose type doesn't list them. */
final class Completions {
  private Completions() {}

  /** Our programs. */
  static final class OurPrograms implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return OurProgram.NAMES.iterator();
    }
  }

  /** The challenges that one can begin a program for. */
  static final class Tasks implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return PartNames.TASKS.iterator();
    }
  }

  /** The challenges. */
  static final class Challenges implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Challenge.ids().iterator();
    }
  }

  /** The steps of {@code learn} that can be skipped. */
  static final class OptionalSteps implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Ladder.optional().iterator();
    }
  }
}
