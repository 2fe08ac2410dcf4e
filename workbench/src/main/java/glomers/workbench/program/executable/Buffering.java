package glomers.workbench.program.executable;

import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells from its source whether a program leaves what it writes to STDOUT in a buffer. */
public final class Buffering {
  /** What flushes STDOUT, or writes without a buffer, in any language. */
  private static final Pattern FLUSHES =
      Pattern.compile(
          "(?i)flush|buffering|write_through|unbuffered|setv?buf|\\bendl\\b|unitbuf|\\bsync\\b"
              + "|\\$\\||sys_?write|\\bos\\.write|\\bwrite\\((1|STDOUT)|#!.* -\\w*u\\b");

  private Buffering() {}

  /**
   * Whether a program never flushes STDOUT, though it must. If its source can't be found, or if a
   * library may write for it, that is unknown, and the answer is no.
   */
  public static boolean isNeverFlushed(Path program) {
    return isNeverFlushed(program, System.getenv());
  }

  /** The same with some environment variables: one of them may turn the buffer off. */
  static boolean isNeverFlushed(Path program, Map<String, String> environment) {
    return Code.of(program)
        .filter(code -> !isOff(code.language, environment))
        .filter(code -> code.texts.stream().noneMatch(text -> FLUSHES.matcher(text).find()))
        .filter(Code::buffers)
        .isPresent();
  }

  /**
   * Whether a program's source shows that it writes to STDOUT without a buffer. If its source can't
   * be found, or if its language always has one, the answer is no.
   */
  public static boolean isNeverBuffered(Path program) {
    return Code.of(program)
        .filter(code -> code.language.text(Trait.BUFFERS).isPresent())
        .filter(code -> !code.buffers())
        .isPresent();
  }

  /** The source of a program. */
  private record Code(Language language, List<String> texts) {
    /** Empty if it can't be found or read. */
    static Optional<Code> of(Path program) {
      try {
        Optional<Path> main = ProgramSources.toEdit(program);
        Optional<Language> language = main.flatMap(Language::of);
        if (language.isEmpty()) {
          return Optional.empty();
        }
        List<String> texts = new ArrayList<>();
        for (Path file : new ProgramSources(main.get()).code()) {
          texts.add(TextFile.read(file));
        }
        return Optional.of(new Code(language.get(), texts));
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    boolean buffers() {
      return texts.stream().anyMatch(text -> language.matches(Trait.BUFFERS, text));
    }
  }

  private static boolean isOff(Language language, Map<String, String> environment) {
    return language
        .text(Trait.UNBUFFERED)
        .map(environment::get)
        .filter(value -> !value.isEmpty())
        .isPresent();
  }
}
