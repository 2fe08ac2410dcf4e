package glomers.workbench.cli;

import glomers.workbench.console.StopSignal;
import glomers.workbench.console.Terminal;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import glomers.workbench.guard.StandardStreams;
import glomers.workbench.loop.HeapWatch;
import glomers.workbench.machine.Daemon;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.run.SeedOutOfMemoryError;
import glomers.workbench.text.Printable;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Spec;

/**
 * The command {@code glomers}. Its exit status is Maelstrom's: 0 valid, 1 invalid, 2 unknown, 254
 * bad arguments, 255 internal error.
 */
@Command(
    name = "glomers",
    description = "Runs broadcast nodes, breaks their network, and checks the results.",
    synopsisSubcommandLabel = "COMMAND",
    optionListHeading = "%nFlags:%n",
    commandListHeading = "%nCommands:%n",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers manual",
      "  ./glomers compare",
      "  ./glomers test 3b",
      "  ./glomers help test",
      "  eval \"$(./glomers generate-completion)\"   # enables tab completion"
    },
    mixinStandardHelpOptions = true)
public final class Glomers implements Runnable {

  private static final UserException CUT_OFF =
      new UserException(
          "can't write to STDOUT, so the output is incomplete. The disk may be full.");
  private static final String END_OF_FLAGS = "--";
  private static final List<Class<?>> COMMANDS =
      List.of(
          TestCommand.class,
          SimulateCommand.class,
          CompareCommand.class,
          AnalyzeCommand.class,
          NewCommand.class,
          LearnCommand.class,
          PlayCommand.class,
          BenchCommand.class,
          MaelstromCommand.class,
          ManualCommand.class,
          HelpCommand.class,
          CompletionCommand.class);

  @Spec private CommandSpec command;

  private final Path directory;
  private final List<String> nodeArgs;
  private final StopSignal stop;

  private Glomers(Path directory, List<String> nodeArgs, StopSignal stop) {
    this.directory = directory;
    this.nodeArgs = List.copyOf(nodeArgs);
    this.stop = stop;
  }

  public static void main(String[] args) {
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT); // some locales have other digits
    StopSignal stop = StopSignal.install();
    PrintStream out = System.out; // a simulation puts another in its place
    PrintWriter err = utf8(System.err);
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> crash(e, err, stop));
    Daemon.start("heap", HeapWatch::watch);
    int status = runToTheEnd(args, stop, err);
    end(isCutOff(out) ? explain(CUT_OFF, err) : status, stop);
  }

  /**
   * Ends the process after an uncaught exception, even if no memory is left to explain it. If the
   * process is ending already, it waits for its shutdown hooks, so their threads must not wait for
   * it.
   */
  private static void crash(Throwable e, PrintWriter err, StopSignal stop) {
    if (isShuttingDown()) {
      stop.ended();
      return;
    }
    try {
      end(explain(e, err), stop);
    } finally {
      Runtime.getRuntime().halt(UserException.INTERNAL_ERROR);
    }
  }

  private static boolean isShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread()); // the JDK has no query
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }

  /** Runs a command, and throws nothing. */
  static int runToTheEnd(String[] args, StopSignal stop, PrintWriter err) {
    try {
      return run(Path.of(""), args, stop, err);
    } catch (Throwable e) { // not left to the JVM, whose exit status 1 means invalid here
      return explain(e, err);
    }
  }

  /** Whether the disk of the file that STDOUT leads to is full. To close a pipe is no error. */
  private static boolean isCutOff(PrintStream out) {
    return out.checkError() && Terminal.isStdoutFile();
  }

  private static void end(int status, StopSignal stop) {
    boolean stopped = stop.isRequested();
    stop.ended();
    while (stopped) { // the process is ending with the status of the signal
      LockSupport.park();
    }
    System.exit(status);
  }

  /**
   * Runs a command beside others in this process.
   *
   * @param directory the directory in which relative paths begin
   * @param out gets what the command writes to STDOUT
   * @param err gets what it writes to STDERR
   * @return its exit status
   */
  public static int run(Path directory, OutputStream out, OutputStream err, String... args)
      throws Exception {
    return StandardStreams.capture(
        out, err, () -> run(directory, args, new StopSignal(), utf8(System.err)));
  }

  /** Runs a command, and writes its errors to {@code err}. */
  static int run(Path directory, String[] args, StopSignal stop, PrintWriter err) {
    List<String> words = Arrays.asList(args);
    int end = words.indexOf(END_OF_FLAGS);
    List<String> flags = end < 0 ? words : words.subList(0, end);
    List<String> nodeArgs = end < 0 ? List.of() : words.subList(end + 1, words.size());
    Glomers glomers = new Glomers(directory, nodeArgs, stop);
    List<Class<?>> needed = flags.isEmpty() ? COMMANDS : needed(flags.get(0));
    return commandLine(glomers, needed)
        .setOut(utf8(System.out))
        .setErr(err)
        .execute(flags.toArray(String[]::new));
  }

  private static PrintWriter utf8(PrintStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }

  /** The command with this name alone, which takes less time, unless it is about all commands. */
  private static List<Class<?>> needed(String word) {
    return COMMANDS.subList(0, COMMANDS.indexOf(HelpCommand.class)).stream()
        .filter(type -> type.getAnnotation(Command.class).name().equals(word))
        .findFirst()
        .<List<Class<?>>>map(List::of)
        .orElse(COMMANDS);
  }

  /** The words after {@code --}, which are the arguments of the program under test. */
  List<String> nodeArgs() {
    return nodeArgs;
  }

  /** The command that the user typed, with one more flag. */
  String commandWith(String flag) {
    List<String> words = new ArrayList<>(command.commandLine().getParseResult().originalArgs());
    words.add(flag);
    return RepeatCommand.of(words, nodeArgs);
  }

  /** The directory in which relative paths begin. */
  Path directory() {
    return directory;
  }

  /** The signal that ends a run early. */
  StopSignal stop() {
    return stop;
  }

  @Override
  public void run() {
    List<String> commands = List.copyOf(command.subcommands().keySet());
    throw new UsageException("choose a command: " + String.join(", ", commands));
  }

  /** The command line with all commands. */
  static CommandLine commandLine(Path directory, List<String> nodeArgs, StopSignal stop) {
    return commandLine(new Glomers(directory, nodeArgs, stop), COMMANDS);
  }

  private static CommandLine commandLine(Glomers glomers, List<Class<?>> commands) {
    CommandLine commandLine = new CommandLine(glomers);
    commands.forEach(commandLine::addSubcommand);
    commandLine.getSubcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .forEach(spec -> spec.mixinStandardHelpOptions(!spec.helpCommand()));
    RefusedFlags.addTo(commandLine);
    commandLine.setOverwrittenOptionsAllowed(true); // as in Maelstrom, the last value counts
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setExpandAtFiles(false);
    commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(Terminal.ansi()));
    commandLine.setResourceBundle(new HelpTables.Names());
    Values.register(commandLine, glomers.directory);
    commandLine.getCommandSpec().versionProvider(new Version());
    nameLauncher(commandLine);
    for (CommandLine command : commandLine.getSubcommands().values()) {
      command.getCommandSpec().versionProvider(new Version());
      HelpTables.show(command);
      nameLauncher(command);
    }
    Supplier<CommandLine> all = () -> commandLine(Path.of(""), List.of(), new StopSignal());
    commandLine.setParameterExceptionHandler(
        (e, words) -> refuse(ArgumentErrors.message(e, all), e.getCommandLine()));
    commandLine.setExecutionExceptionHandler((e, command, result) ->
        e instanceof UsageException
            ? refuse(e.getMessage(), command)
            : explain(e, command.getErr()));
    return commandLine;
  }

  /**
   * Lets the examples of a command begin as the user's commands do. Each stays on one line, so that
   * it can be copied.
   */
  private static void nameLauncher(CommandLine command) {
    String examples =
        Arrays.stream(command.getCommandSpec().usageMessage().footer())
            .map(line -> line.replace("./glomers", RepeatCommand.launcher()) + "\n")
            .collect(Collectors.joining());
    command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> examples);
  }

  private static int refuse(String message, CommandLine command) {
    command.getErr().println("glomers: " + Printable.of(message));
    command.getErr().println("See: " + RepeatCommand.launcher() + " " + helpFor(command));
    return UserException.BAD_ARGUMENTS;
  }

  private static int explain(Throwable e, PrintWriter err) {
    if (e instanceof UserException user) {
      err.println("glomers: " + Printable.of(e.getMessage()));
      return user.status();
    }
    if (HeapWatch.isCauseOf(e)) {
      err.println(
          "glomers: out of memory"
              + SeedOutOfMemoryError.seedOf(e).map(seed -> " with seed " + seed).orElse("")
              + ": the workbench's heap is limited to "
              + (Runtime.getRuntime().maxMemory() >> 20)
              + " MB.\n"
              + "Try fewer nodes, a lower --rate or a shorter --time-limit. "
              + HeapWatch.advice());
      return UserException.INTERNAL_ERROR;
    }
    InternalErrors.report(e, Path.of(System.getProperty("java.io.tmpdir"))).forEach(err::println);
    return UserException.INTERNAL_ERROR;
  }

  private static String helpFor(CommandLine command) {
    return command.getParent() == null ? "--help" : command.getCommandName() + " --help";
  }
}
