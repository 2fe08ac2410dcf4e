package glomers.workbench.diagnosis;

import glomers.workbench.program.executable.ProgramSources;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Trait.Buffer;
import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Whether a program buffers its STDOUT, as far as its source code shows. */
enum Buffering {
  /** The program writes through a buffer and never flushes it. */
  NEVER_FLUSHED,

  /** The program does not use its language's buffered output. */
  NONE,

  /** The source code is unavailable or inconclusive. */
  UNKNOWN;

  /** Matches code, in any language, that flushes STDOUT or writes to it without a buffer. */
  private static final Pattern FLUSHES =
      Pattern.compile(
          "(?i)flush|buffering|write_through|unbuffered|set(v|line)?buf|\\bendl\\b|unitbuf|\\.sync\\s*="
              + "|\\$\\||sys_?write|\\bos\\.write|\\bwrite\\((1|STDOUT)|#!.* -\\w*u\\b");

  /**
   * Determines a program's buffering by searching its source code.
   *
   * @param environment the program's environment variables, which may disable buffering
   */
  static Buffering of(Path program, Map<String, String> environment) {
    try {
      Optional<Path> main = ProgramSources.toEdit(program);
      Optional<Language> language = main.flatMap(Language::of);
      Optional<Buffer> buffer = language.flatMap(known -> known.get(Buffer.class));
      if (buffer.isEmpty()) {
        return UNKNOWN;
      }
      String code = readSources(main.get(), language.get());
      if (!Pattern.compile(buffer.get().usedBy()).matcher(code).find()) {
        return NONE;
      }
      boolean isDisabled = !buffer.get().offSwitch().map(environment::get).orElse("").isEmpty();
      return isDisabled || FLUSHES.matcher(code).find() ? UNKNOWN : NEVER_FLUSHED;
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  /**
   * Returns the concatenated source files of a program. For a script, other files are included only
   * if the script imports them, because its directory may hold unrelated programs.
   */
  private static String readSources(Path main, Language language) throws IOException {
    String mainSource = TextFile.read(main);
    StringBuilder code = new StringBuilder(mainSource);
    for (Path file : new ProgramSources(main).code()) {
      if (!language.isOnlyInterpreted() || (language.isSource(file) && imports(mainSource, file))) {
        code.append('\n').append(TextFile.read(file));
      }
    }
    return code.toString();
  }

  /** Whether {@code script} imports {@code file} or the package that contains the file. */
  private static boolean imports(String script, Path file) {
    String stem = Pattern.quote(file.getFileName().toString().replaceFirst("\\.[^.]*$", ""));
    String folder = Pattern.quote(String.valueOf(file.getParent().getFileName()));
    String line = "(?m)^\\s*(import|from|require|use|load).*\\b(%s|%s)\\b".formatted(stem, folder);
    return Pattern.compile(line).matcher(script).find();
  }
}
