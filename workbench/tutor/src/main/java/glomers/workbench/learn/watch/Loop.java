package glomers.workbench.learn.watch;

import glomers.workbench.learn.LadderText;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.text.FileError;
import glomers.workbench.text.Line;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Watches a program, climbs the ladder at each save, and answers keys. A save during a climb ends
 * the climb and begins another. Used once, by one thread.
 */
public final class Loop {
  /** How often the files are looked at, in milliseconds. */
  private static final long LOOK_MILLIS = 50;

  /** How long the end waits for a climb to end. */
  private static final long END_SECONDS = 2;

  private static final String NO_COMMANDS =
      "Only the keys below work here. To run a command, press q first, or use a second terminal.";

  private final PrintedClimb climb;
  private final PrintStream out;
  private final BlockingQueue<Character> keys;
  private final List<Character> early = new ArrayList<>(); // pressed during a climb
  private final ExecutorService climber =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("climb").factory());
  private volatile Optional<List<StepReport>> last = Optional.empty(); // empty if none was tried
  private volatile String watched = "";
  private Optional<String> notice = Optional.empty();
  private Future<?> running = CompletableFuture.completedFuture(null); // the latest climb
  private boolean announced; // whether the end of that climb was announced
  private boolean immediate;
  private boolean asked; // whether to show the solution

  /** How a loop ends. */
  public enum End {
    /** With the key q, and a program that has climbed to the top. */
    PASSED,
    /** With the key q. */
    FAILED,
    /** With the key n: the learner goes on to what comes next. */
    NEXT,
    /** With the key s: the learner goes on without {@link Loop#optional}. */
    SKIP
  }

  /**
   * @param keys the keys that were pressed; what is left at the end is for the next loop
   */
  public Loop(PrintedClimb climb, BlockingQueue<Character> keys) {
    this.climb = climb;
    this.keys = keys;
    out = climb.out();
  }

  /**
   * Shows a notice once, below the next result. If it were printed now, the climb would erase it.
   */
  public void tell(String text) {
    notice = Optional.of(text);
  }

  /**
   * Runs until the key q, or n after a green climb, or s after a step that can be skipped.
   *
   * @param immediate whether a key counts without Enter
   */
  public End run(boolean immediate) throws IOException, InterruptedException {
    this.immediate = immediate;
    SaveWatch watch = new SaveWatch(climb.source()::watched, climb.source()::isChangedByBuild);
    SaveWatch sources = new SaveWatch(climb.source()::sources, climb.source()::isChangedByBuild);
    watched = watch.words();
    try {
      restart(Optional.empty());
      Optional<End> end = Optional.empty();
      while (end.isEmpty()) {
        checkSaves(watch, sources);
        if (running.isDone() && !announced) {
          announce();
        }
        Character key = keys.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        end = key == null ? Optional.empty() : press(key);
      }
      return end.get();
    } finally {
      climber.shutdownNow();
      climber.awaitTermination(END_SECONDS, TimeUnit.SECONDS); // it may be writing a file
      climb.eraseStatus();
    }
  }

  /** Restarts the climb after a save. If only the sources have changed, asks for a build. */
  private void checkSaves(SaveWatch watch, SaveWatch sources) throws IOException {
    boolean isEdited = sources.saved();
    if (watch.saved()) {
      // If a file was added or deleted, name the files again, and claim no save.
      boolean hasSameFiles = watched.equals(watch.words());
      watched = watch.words();
      restart(hasSameFiles ? Optional.of(watch.newestMillis()) : Optional.empty());
    } else if (isEdited && announced) {
      out.println(
          Lines.wrapped(
              climb.source().remark().orElse("Rebuild the program to run the steps again.")));
    }
  }

  /**
   * Says what the learner can do after a climb, and queues the keys that were pressed during it.
   */
  private void announce() throws IOException, InterruptedException {
    announced = true;
    requireEnd(running);
    notice.ifPresent(out::println);
    notice = Optional.empty();
    if (climb.source().watched().isEmpty()) {
      out.println("No files are being watched. Press r to run the steps again.");
    } else if (!isGreen()) {
      out.println(Lines.wrapped(climb.source().howToRerun()));
    }
    out.println(keysLine());
    keys.addAll(early);
    early.clear();
  }

  /** Handles a key. Returns how the loop ends, or empty if it continues. */
  private Optional<End> press(char key) throws IOException, InterruptedException {
    if (key == 'q') {
      running.cancel(true);
      return Optional.of(isGreen() ? End.PASSED : End.FAILED);
    } else if (key == 'r') {
      restart(Optional.empty());
    } else if (!running.isDone()) {
      early.add(key);
    } else if (key == 'n' && !asked && isGreen() && climb.next().hasKey()) {
      return Optional.of(End.NEXT);
    } else if (key == 's' && !asked && optional().isPresent()) {
      return Optional.of(End.SKIP);
    } else {
      answer(key);
    }
    return Optional.empty();
  }

  private void restart(Optional<Long> saved) {
    asked = false;
    announced = false;
    running.cancel(true);
    running = begin(saved);
  }

  /** Begins a climb, after the one before. */
  private Future<?> begin(Optional<Long> saved) {
    long begin = System.currentTimeMillis();
    return climber.submit(() -> {
      try {
        climb.clear();
        if (saved.isEmpty()) {
          out.println(Lines.wrapped(watched));
          printAddress();
        }
        last = Optional.empty();
        last = climb.run(saved.orElse(begin), saved.isPresent() ? " after the save" : "");
        climb.showCostsAndNext();
        climb.lookBeyond();
      } catch (IOException e) {
        if (!Thread.currentThread().isInterrupted()) { // otherwise the next climb writes the files
          out.println(FileError.text(e));
        }
      }
      return null;
    });
  }

  /** Throws what a climb threw: a mistake of the workbench. */
  private static void requireEnd(Future<?> climb) throws InterruptedException {
    try {
      climb.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the steps ended early", e.getCause());
    }
  }

  private boolean isGreen() {
    return last.filter(climb::isTop).isPresent();
  }

  private void answer(char key) throws IOException, InterruptedException {
    if (asked) {
      asked = false;
      if (key == 'y') {
        climb.solution().orElseThrow().diff(climb.source().watched()).forEach(out::println);
        return;
      }
      out.println("Not shown.");
      if (key == 'n') {
        return;
      }
    }
    switch (key) {
      case 'h' -> hint();
      case 'p' -> page();
      case 'd' -> ask();
      case KeyFilter.FIRST_TEXT -> out.println(Lines.wrapped(NO_COMMANDS) + "\n" + keysLine());
      default -> out.println(keysLine());
    }
  }

  private void hint() throws IOException {
    Optional<StepReport> failing = failing();
    if (failing.isEmpty()) {
      out.println(
          last.isEmpty()
              ? "There is no hint for this attempt. The lines above say why."
              : "There is no hint because no step is failing.");
      return;
    }
    Hints hints = Hints.of(failing.get(), climb.source());
    int all = hints.texts().size();
    int next = climb.progress().shown(hints) % all; // after the last, the first again
    String label = "hint %s of %s: ".formatted(next + 1, all);
    out.println(new Line(label, hints.texts().get(next)).wrapped());
    climb.progress().hinted(hints);
  }

  private void page() {
    printAddress();
    failing().flatMap(LadderText::pageOf).map(Lines::wrapped).ifPresent(out::println);
  }

  private void printAddress() {
    out.println(
        Lines.wrapped(
            "The result of each attempt is on this page: "
                + climb.page().toAbsolutePath().toUri()));
  }

  private void ask() {
    if (climb.solution().isEmpty()) {
      out.println("A diff with our solution is only available for Java projects.");
      return;
    }
    out.println("The diff reveals our solution. Show it? y/n");
    asked = true;
  }

  private Optional<StepReport> failing() {
    return last.map(reports -> reports.getLast()).filter(StepReport::stops);
  }

  /** The name of the step that the key s skips, if there is one. */
  public Optional<String> optional() {
    return failing().flatMap(StepReport::stepToSkip);
  }

  private String keysLine() {
    String skip = "s skip " + failing().map(StepReport::skipDescription).orElse("") + ", ";
    String offered =
        "h hint, p page, "
            + (climb.solution().isPresent() ? "d diff with ours, " : "")
            + (isGreen() && climb.next().hasKey() ? "n " + climb.next().words() + ", " : "")
            + (optional().isPresent() ? skip : "")
            + "r rerun, q quit"
            + (immediate ? "" : " (then press Enter)");
    return new Line("keys: ", offered).wrapped();
  }
}
