package glomers.workbench.diagnosis;

import glomers.workbench.finding.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How thread dumps and race reports print a stack. */
enum StackFormat {
  GO(
      "(?!created by )(?<function>\\S.*?)(?:\\([^()\\n]*\\))?\\n[ \\t]+(?<file>\\S.*\\.go):(?<line>\\d+).*",
      "github\\.com/jepsen-io/maelstrom/|/pkg/mod/|@v\\d|/go[-\\d.]*/src/|/libexec/src/|/src/runtime/"),
  JVM(
      "at (?:.*/)?(?<function>[\\w.$]+\\.[\\w$<>]+)\\((?<file>[^():\\n]+):(?<line>\\d+)\\)",
      "at (?:[^(]*/)?(java|javax|jdk|sun|com\\.sun|tools\\.jackson|glomers\\.common)\\."),
  /** The format of ThreadSanitizer, for C, C++ and Rust. */
  SANITIZER(
      "#\\d+ (?<function>.+?) (?<file>[^ :\\n]+):(?<line>\\d+)\\b.*", "/rustc/| /usr/|<null>");

  private final Pattern frame;
  private final Pattern library;

  /**
   * A frame of a stack.
   *
   * @param function the function's name, qualified by its class or package
   * @param isOwn whether the frame is in the program's own code rather than in a library
   */
  record Frame(String function, SourceLocation location, boolean isOwn) {}

  /**
   * Describes a format with two regular expressions.
   *
   * @param frame matches a whole frame, without its indentation
   * @param library matches a part of a frame that is not in the program's own code
   */
  StackFormat(String frame, String library) {
    this.frame = Pattern.compile("(?mU)^[ \\t]*" + frame + "$");
    this.library = Pattern.compile(library);
  }

  /** Returns the frames of a stack, innermost first. */
  List<Frame> frames(String stack) {
    List<Frame> frames = new ArrayList<>();
    for (Matcher next = frame.matcher(stack); next.find(); ) {
      String function = next.group("function").replaceAll("^.*/|[(*)]", "");
      int dot = function.lastIndexOf('.', function.lastIndexOf('.') - 1);
      SourceLocation location = SourceLocation.of(next.group("file"), next.group("line"));
      boolean isOwn = !library.matcher(next.group()).find();
      frames.add(new Frame(function.substring(dot + 1), location, isOwn));
    }
    return frames;
  }

  /** Returns the distinct locations in the program's own code, innermost first. */
  static List<SourceLocation> ownLocations(List<Frame> frames) {
    return frames.stream().filter(Frame::isOwn).map(Frame::location).distinct().toList();
  }
}
