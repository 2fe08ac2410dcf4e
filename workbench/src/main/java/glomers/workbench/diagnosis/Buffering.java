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

/** What the source of a program shows of a buffer before its STDOUT. */
enum Buffering {
  /** It writes through a buffer, and never flushes it. */
  NEVER_FLUSHED,

  /** Its language has buffers, and it uses none. */
  NONE,

  /** Its source can't be found, or flushes somewhere. */
  UNKNOWN;

  /** What flushes STDOUT, or writes without a buffer, in any language. */
  private static final Pattern FLUSHES =
      Pattern.compile(
          "(?i)flush|buffering|write_through|unbuffered|set(v|line)?buf|\\bendl\\b|unitbuf|\\.sync\\s*="
              + "|\\$\\||sys_?write|\\bos\\.write|\\bwrite\\((1|STDOUT)|#!.* -\\w*u\\b");

  /**
   * Reads the source of a program.
   *
   * @param environment its variables: one of them may turn the buffer off
   */
  static Buffering of(Path program, Map<String, String> environment) {
    try {
      Optional<Path> main = ProgramSources.toEdit(program);
      Optional<Language> language = main.flatMap(Language::of);
      Optional<Buffer> buffer = language.flatMap(known -> known.get(Buffer.class));
      if (buffer.isEmpty()) {
        return UNKNOWN;
      }
      String code = code(main.get(), language.get());
      if (!Pattern.compile(buffer.get().usedBy()).matcher(code).find()) {
        return NONE;
      }
      boolean isOff = !buffer.get().offSwitch().map(environment::get).orElse("").isEmpty();
      return isOff || FLUSHES.matcher(code).find() ? UNKNOWN : NEVER_FLUSHED;
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  /** A script may lie among other programs, so only the files that it imports count with it. */
  private static String code(Path main, Language language) throws IOException {
    String own = TextFile.read(main);
    StringBuilder code = new StringBuilder(own);
    for (Path file : new ProgramSources(main).code()) {
      if (!language.isOnlyInterpreted() || (language.isSource(file) && imports(own, file))) {
        code.append('\n').append(TextFile.read(file));
      }
    }
    return code.toString();
  }

  /** Whether a script imports a file, or the package that it is in. */
  private static boolean imports(String script, Path file) {
    String stem = Pattern.quote(file.getFileName().toString().replaceFirst("\\.[^.]*$", ""));
    String folder = Pattern.quote(String.valueOf(file.getParent().getFileName()));
    String line = "(?m)^\\s*(import|from|require|use|load).*\\b(%s|%s)\\b".formatted(stem, folder);
    return Pattern.compile(line).matcher(script).find();
  }
}
