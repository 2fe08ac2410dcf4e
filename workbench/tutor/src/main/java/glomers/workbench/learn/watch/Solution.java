package glomers.workbench.learn.watch;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import glomers.common.node.NodeProgram;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The workbook's own solution of a challenge. Immutable.
 *
 * @param file its source
 */
public record Solution(Path file) {
  /** The number of equal lines that are shown around a difference. */
  private static final int CONTEXT = 3;

  /** Compiles it; empty if a reader has edited it, and it does not compile. */
  Optional<Supplier<NodeProgram>> program() {
    try {
      return Optional.of(ProgramCompiler.load(JavaProject.of(file.getParent()), "our solution"));
    } catch (ProgramException e) {
      return Optional.empty();
    }
  }

  /**
   * The unified difference to a learner's files. Our solution has only one, so it stands beside the
   * program's class, and lacks all lines of the others. Methods that are only in another place
   * don't differ.
   */
  List<String> diff(List<Path> files) throws IOException {
    List<String> ours = Files.readString(file).lines().toList();
    List<String> lines = new ArrayList<>();
    for (Path own : files) {
      List<String> theirs = Files.readString(own).lines().toList();
      boolean isProgram = theirs.stream().anyMatch(line -> line.contains("implements NodeProgram"));
      List<String> other = isProgram ? Methods.inOrderOf(theirs, ours) : List.of();
      String name = isProgram ? file.toString() : "/dev/null";
      lines.addAll(
          isProgram ? 0 : lines.size(),
          UnifiedDiffUtils.generateUnifiedDiff(
              own.toString(), name, theirs, DiffUtils.diff(theirs, other), CONTEXT));
    }
    return lines;
  }

  /** The methods of a Java source, so that a difference does not show those that only moved. */
  private static final class Methods {
    /** What may have braces that open no block. */
    private static final Pattern NO_CODE =
        Pattern.compile("\"(?:\\\\.|[^\"\\\\])*\"|'(?:\\\\.|[^'\\\\])*'|//.*");

    private static final Pattern SIGNATURE = Pattern.compile("(?U)(\\w+)\\s*\\([^;=]*$");

    private Methods() {}

    /** A member of the class, with the comments and annotations before it. */
    private record Member(String method, List<String> lines) {}

    /**
     * A source with its methods in the order in which another has them. The others stay in place.
     */
    static List<String> inOrderOf(List<String> other, List<String> source) {
      List<String> order =
          members(other).stream().map(Member::method).filter(name -> !name.isEmpty()).toList();
      List<Member> members = members(source);
      Deque<Member> sorted =
          new ArrayDeque<>(
              members.stream()
                  .filter(member -> order.contains(member.method))
                  .sorted(Comparator.comparingInt(member -> order.indexOf(member.method)))
                  .toList());
      List<String> lines = new ArrayList<>();
      for (Member member : members) {
        lines.addAll(order.contains(member.method) ? sorted.remove().lines : member.lines);
      }
      return lines;
    }

    /** All lines of a source; what is no method has no name. */
    private static List<Member> members(List<String> source) {
      List<Member> members = new ArrayList<>();
      List<String> lines = new ArrayList<>();
      String method = "";
      int depth = 0;
      for (String line : source) {
        String code = NO_CODE.matcher(line).replaceAll("");
        Matcher signature = SIGNATURE.matcher(code);
        boolean isDeclared = depth == 1 && method.isEmpty() && !code.strip().startsWith("@");
        if (isDeclared && signature.find()) {
          method = signature.group(1);
        }
        lines.add(line);
        int before = depth;
        depth += count(code, '{') - count(code, '}');
        if (depth == 1 && (before == 0 || code.strip().matches(".*[;}]"))) {
          members.add(new Member(method, List.copyOf(lines)));
          lines.clear();
          method = "";
        }
      }
      members.add(new Member("", lines));
      return members;
    }

    private static int count(String text, char letter) {
      return (int) text.chars().filter(c -> c == letter).count();
    }
  }
}
