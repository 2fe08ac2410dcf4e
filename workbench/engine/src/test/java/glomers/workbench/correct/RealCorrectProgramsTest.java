package glomers.workbench.correct;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.lines.LineProcess;
import glomers.workbench.lines.Overlapping;
import glomers.workbench.run.Phase;
import glomers.workbench.run.TestRun;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A correct program gets no finding, whatever its design: as a process, in real time. */
@Tag("slow")
class RealCorrectProgramsTest {
  /** The nodes of this one use another library each. */
  private static final String LIBRARIES = "LibraryNode";

  @TempDir private Path logs;

  /** Limits the runs that use the processors. A run in its final wait needs hardly any. */
  private final Semaphore busyRuns = new Semaphore(2, true);

  /** Of those in Java, the ones with a time as their argument: the others need no real time. */
  private static Stream<String> programs() {
    Stream<String> inJava =
        CorrectProgram.all().stream()
            .filter(program -> !program.args().isEmpty())
            .map(CorrectProgram::toString);
    Stream<String> inPython =
        Stream.of(
            "counted_digests.py",
            "untyped_bodies.py",
            "text_ids.py",
            "piggyback.py",
            "answers_for_another.py",
            "words_without_ids.py",
            "numbered.py",
            "slow_start.py",
            "thread_per_request.py",
            "chatty.py",
            "spelling.py crlf",
            "spelling.py backwards",
            "spelling.py escaped",
            "spelling.py spaced",
            "replies_with_more.py");
    return Stream.of(inPython, Stream.of(LIBRARIES), inJava).flatMap(names -> names);
  }

  @TestFactory
  List<DynamicTest> nothing_is_found() {
    return Overlapping.tests(programs().toList(), this::assertNothingIsFound);
  }

  private void assertNothingIsFound(String program) throws Exception {
    if (program.equals(LIBRARIES)) {
      assertNothingIsFound(
          LibraryNode.Library.values().length, LineProcess.command(LibraryNode.class));
    } else if (program.contains(".py")) {
      Scripts.assumePython();
      assertNothingIsFound(5, Scripts.python("correct", program));
    } else {
      assertNothingIsFound(3, LineProcess.command(CorrectProgram.class, program.split(" ")));
    }
  }

  private void assertNothingIsFound(int nodes, List<String> command) throws Exception {
    // So many clients that the rate is reached even if a busy machine delays each answer.
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B).nodes(nodes).concurrency(60).seconds(2).strict().build();
    Path own = Files.createTempDirectory(logs, "run");
    TestRun test = LineProcess.test(command, scenario, LineProcess.PATIENT, own);
    FutureTask<Void> release = new FutureTask<>(busyRuns::release, null); // runs only once
    test.onPhase(phase -> {
      if (phase == Phase.RECOVERING) {
        release.run();
      }
    });
    busyRuns.acquire();
    try {
      assertThat(Accusations.of(test.run())).isEmpty();
    } finally {
      release.run();
    }
  }
}
