package glomers.workbench.program.language;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A property of a programming language. Unless stated otherwise, a trait's regular expressions must
 * match a whole line or file.
 */
public sealed interface Trait {
  /** The program that runs a source file, such as {@code python3}. */
  record Interpreter(String name) implements Trait {}

  /** The name of the language's build file, such as {@code go.mod}. */
  record Manifest(String file) implements Trait {}

  /**
   * Describes how to build a program. In the commands, {@code {file}} stands for the executable and
   * {@code {main}} for the directory of its entry point. {@code {release}} expands to {@code
   * --release} for a release build.
   *
   * @param raceDetectorCommand the command that builds the program with a race detector
   * @param manifest a regular expression that the build file's contents must match
   * @param output a regular expression for the executable's path, relative to the project root
   */
  record Build(String command, Optional<String> raceDetectorCommand, String manifest, String output)
      implements Trait {}

  /** A regular expression that matches the contents of a source file with an entry point. */
  record Main(String source) implements Trait {}

  /**
   * Describes how the language buffers STDOUT. An unflushed buffer can delay a node's messages.
   *
   * @param usedBy a regular expression that finds buffered writes anywhere in the source code
   * @param flush advice on how to flush the buffer
   * @param offSwitch an environment variable that disables buffering
   */
  record Buffer(String usedBy, String flush, Optional<String> offSwitch) implements Trait {
    Buffer(String usedBy, String flush) {
      this(usedBy, flush, Optional.empty());
    }
  }

  /** How a language differs from most others. */
  enum Quirk implements Trait {
    /** A program's code runs on one thread. */
    ONE_THREAD,
    /** Stack traces list the innermost frame last. */
    INNERMOST_LAST,
    /** Threads fail with a panic, so there is no exception name to report. */
    PANICS
  }

  /** Language-specific advice to show to the user. */
  record Advice(Topic topic, String text) implements Trait {}

  /** The subjects on which a language can offer {@link Advice}. */
  enum Topic {
    /** How a program finds the directory that contains its own files. */
    OWN_DIRECTORY,
    /** Why a program in this language may handle several requests at once. */
    CONCURRENCY,
    /** How to detect data races. Shown if no build command with a race detector is known. */
    RACES
  }

  /** The pattern that recognises one kind of STDERR line in this language. */
  record Syntax(Line line, Pattern pattern) implements Trait {}

  /** The kinds of lines that a language's runtime writes to STDERR. */
  enum Line {
    /** The first line of an error. */
    ERROR,
    /** An error saying that no file was found at a relative path. */
    RELATIVE_PATH_NOT_FOUND,
    /**
     * A fatal error saying that a message has no handler. The regex group {@code message} holds the
     * unhandled message.
     */
    NO_HANDLER,
    /** Our library's report that a handler was still running after STDIN had ended. */
    SLOW_HANDLER,
    /** A line reporting that Ctrl-C interrupted the program. */
    INTERRUPT,
    /** An error that Ctrl-C can cause: an interrupted wait, a closed STDOUT, or EOF on STDIN. */
    SHUTDOWN_ERROR,
    /** A line that introduces an error message, such as Python's "Exception ignored in ...". */
    PREAMBLE,
    /** A source location printed above the error message, as in a Python stack trace. */
    ABOVE_ERROR,
    /** A stack trace's heading, such as Python's "Traceback (most recent call last):". */
    TRACE_HEADING,
    /** The heading or summary line of a top-level Python {@code ExceptionGroup}. */
    GROUP,
    /**
     * A line in the stack trace of a Python {@code ExceptionGroup}. The regex group {@code text}
     * holds the part after the "|" margin.
     */
    IN_GROUP,
    /** The separator above the first exception in an exception group. */
    FIRST_IN_GROUP,
    /** The separator below each exception in an exception group. */
    NEXT_IN_GROUP,
    /** A stack trace line that log excerpts may omit, such as Java's {@code at ...} lines. */
    TRACE,
    /** A stack trace line with only a source location; the function is on the previous line. */
    LOCATION_BELOW_CALL,
    /** A stack trace line with a source location, followed by an indented line of source code. */
    CODE_BELOW,
    /**
     * A stack frame, with the regex groups {@code file}, {@code line} and optionally {@code
     * function}. If a frame spans two lines, as in Go, the pattern matches both together.
     */
    FRAME,
    /** A frame that is not in the program's own code. */
    LIBRARY_FRAME,
    /** A stack frame which shows that its thread is waiting for input. */
    INPUT_FRAME,
    /**
     * A line reporting that an uncaught exception ended a thread or an asynchronous task. Languages
     * in which such an exception ends the process need no pattern. The optional regex groups {@code
     * name}, {@code text}, {@code file} and {@code line} hold the exception's type, message and
     * location. The group {@code task} matches only if a task ended.
     */
    THREAD_END,
    /**
     * A line that follows a {@link #THREAD_END} line and describes the exception. The optional
     * regex groups {@code name}, {@code text}, {@code file} and {@code line} hold the type, message
     * and location.
     */
    THREAD_ERROR,
    /** A line reporting that the previous error led to another, whose stack trace follows. */
    CHAIN,
    /** A line giving the previous error's cause, whose type is in the regex group {@code name}. */
    CAUSE,
    /** The first line of a race detector's report. */
    RACE,
    /** The heading of a read or write in a race report. The regex group {@code what} says which. */
    RACE_ACCESS,
    /** The first line of a thread dump, such as the one that SIGQUIT triggers. */
    THREAD_DUMP,
    /**
     * A thread's heading in a thread dump. The optional regex group {@code state} holds the
     * thread's state. The group {@code main} matches only for the main thread.
     */
    THREAD,
    /** A thread dump line that gives a thread's state, in the regex group {@code state}. */
    THREAD_STATE;

    Syntax is(String regex) {
      return new Syntax(this, Pattern.compile(regex, Pattern.UNICODE_CHARACTER_CLASS));
    }
  }
}
