package glomers.workbench.compare;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.Language;
import glomers.workbench.program.executable.ProgramCode;
import glomers.workbench.text.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The source of a program, as a page shows it: a Java project, or an executable's {@link
 * ProgramCode}. Immutable.
 *
 * @param name the name of the file, after that of its project or binary
 * @param lines all lines; of several files, one after the other, each after a line with its name
 * @param newer the names of the files that are newer than the binary
 */
record ProgramSource(String name, List<SourceLine> lines, List<String> newer) {
  /** The longest file that is shown, in bytes. */
  private static final long MAX_BYTES = 256 << 10;

  /** Further lines are left out. */
  private static final int MAX_LINES = 1500;

  private static final Pattern COMMON = Pattern.compile("\\sglomers\\.common\\.(io|node)\\.");

  /** A project often solves other challenges, too. */
  private static final Comparator<Code> BROADCAST_FIRST =
      Comparator.comparing(code -> !code.text.toLowerCase(Locale.ROOT).contains("broadcast"));

  ProgramSource {
    lines = List.copyOf(lines);
    newer = List.copyOf(newer);
  }

  ProgramSource(String name, List<SourceLine> lines) {
    this(name, lines, List.of());
  }

  /** Finds the source; empty if there is none, or if it is no text. */
  static Optional<ProgramSource> of(SystemUnderTest.Origin origin) throws IOException {
    if (origin.project().isPresent()) {
      return ofProject(origin.project().get().directory());
    }
    ProgramCode code = codeOf(origin);
    Path file = code.executable();
    if (code.files().contains(file)) {
      return ofFile(file);
    }
    List<String> newer = code.newer().stream().map(it -> it.getFileName().toString()).toList();
    return ofFiles(file.getFileName().toString(), code.files())
        .map(source -> new ProgramSource(source.name, source.lines, newer));
  }

  /** Says in a sentence why {@link #of} has found no source. */
  static String whyNone(SystemUnderTest.Origin origin) {
    return Optional.of(origin)
        .filter(it -> it.project().isEmpty())
        .map(ProgramSource::codeOf)
        .filter(code -> code.files().isEmpty())
        .map(ProgramCode::whyNone)
        .orElse("This program's source can't be read as text, or is too long to show.");
  }

  private static ProgramCode codeOf(SystemUnderTest.Origin origin) {
    return ProgramCode.of(((SystemUnderTest.Executable) origin).executable());
  }

  private static Optional<ProgramSource> ofFile(Path file) throws IOException {
    return text(file)
        .map(SourceLine::of)
        .map(lines -> new ProgramSource(file.getFileName().toString(), cut(lines)));
  }

  static Optional<ProgramSource> ofProject(Path directory) throws IOException {
    try {
      return ofFiles(new JavaProject(directory).name(), JavaProject.of(directory).files());
    } catch (ProgramException e) {
      return Optional.empty();
    }
  }

  private record Code(Path file, String text) {
    String name() {
      return file.getFileName().toString();
    }
  }

  private static Optional<ProgramSource> ofFiles(String program, List<Path> files)
      throws IOException {
    List<Code> all = new ArrayList<>();
    for (Path file : files) {
      text(file).ifPresent(lines -> all.add(new Code(file, String.join("\n", lines) + "\n")));
    }
    if (all.isEmpty()) {
      return Optional.empty();
    }
    List<Code> shown = logic(all).stream().sorted(BROADCAST_FIRST).toList();
    boolean namesDiffer = shown.stream().map(Code::name).distinct().count() == shown.size();
    Path root =
        shown.stream()
            .map(code -> code.file.toAbsolutePath().getParent())
            .reduce(Directories::common)
            .orElseThrow();
    List<SourceLine> lines = new ArrayList<>();
    for (Code code : shown) {
      if (shown.size() > 1) {
        lines.add(
            SourceLine.note(
                namesDiffer
                    ? code.name()
                    : root.relativize(code.file.toAbsolutePath()).toString()));
      }
      lines.addAll(SourceLine.of(code.text.lines().toList()));
    }
    String first = shown.get(0).name();
    String named = shown.size() == 1 ? first : first.replaceFirst(".*\\.", "*.");
    return Optional.of(new ProgramSource(program + ": " + named, cut(lines)));
  }

  /**
   * The files without those that only start a program of our library, unless all do. In other
   * programs, the file with {@code main} often has all the logic.
   */
  private static List<Code> logic(List<Code> files) {
    boolean usesCommon = files.stream().anyMatch(code -> COMMON.matcher(code.text).find());
    List<Code> logic = files.stream().filter(code -> !onlyStarts(code.text)).toList();
    return usesCommon && !logic.isEmpty() ? logic : files;
  }

  private static boolean onlyStarts(String code) {
    boolean handlesMessages = code.contains("NodeProgram") || code.contains(".on(");
    return code.contains(" main(") && !handlesMessages;
  }

  /** Whether two sources are in the same language, as far as names and first lines tell. */
  boolean isInLanguageOf(ProgramSource other) {
    return language().equals(other.language());
  }

  private String language() {
    return Language.of(name, lines.stream().findFirst().map(SourceLine::text).orElse(""))
        .map(Language::toString)
        .orElse(name.substring(name.lastIndexOf('.') + 1));
  }

  private static Optional<List<String>> text(Path file) throws IOException {
    if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
      return Optional.empty();
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    return text.indexOf('\0') >= 0 ? Optional.empty() : Optional.of(text.lines().toList());
  }

  private static List<SourceLine> cut(List<SourceLine> lines) {
    if (lines.size() <= MAX_LINES) {
      return lines;
    }
    List<SourceLine> first = new ArrayList<>(lines.subList(0, MAX_LINES));
    first.add(SourceLine.note("… " + (lines.size() - MAX_LINES) + " more lines"));
    return first;
  }
}
