package glomers.workbench.program;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Holds the source text of the conditions in one Java file, so that a trace can quote them as the
 * learner wrote them. Immutable after construction.
 *
 * @param results the method calls and variables that lambdas return, keyed by name. For example,
 *     {@code v -> seen.add(v)} returns {@code seen.add(v)}, which is stored under {@code add}.
 */
public record SourceWords(List<Span> spans, Map<String, List<Span>> results) {
  /** Maps each comparison operator to the equivalent test on a {@code compareTo} result. */
  private static final Map<Tree.Kind, IntPredicate> COMPARISONS =
      Map.of(
          Tree.Kind.EQUAL_TO, order -> order == 0,
          Tree.Kind.NOT_EQUAL_TO, order -> order != 0,
          Tree.Kind.LESS_THAN, order -> order < 0,
          Tree.Kind.LESS_THAN_EQUAL, order -> order <= 0,
          Tree.Kind.GREATER_THAN, order -> order > 0,
          Tree.Kind.GREATER_THAN_EQUAL, order -> order >= 0);

  /**
   * One operand of a condition. For example, {@code n > 0 && done} has the operands {@code n > 0}
   * and {@code done}.
   *
   * @param end the operand's end offset in the file
   * @param isTrue tests whether the operand is true. For {@code a < b}, pass the result of {@code
   *     compare(a, b)}. For a plain boolean, pass 1 for true or 0 for false.
   */
  public record Operand(int end, String text, boolean isComparison, IntPredicate isTrue) {}

  /**
   * An inclusive range of source lines, with the operands of all conditions on those lines.
   *
   * @param lambda the start offset of the enclosing lambda expression, or 0 if there is none
   */
  public record Span(int lambda, int firstLine, int lastLine, List<Operand> operands) {
    boolean contains(int line) {
      return firstLine <= line && line <= lastLine;
    }
  }

  static SourceWords of(CompilationUnitTree unit, SourceFile file, SourcePositions positions) {
    Finder finder = new Finder(unit, file.text(), positions);
    finder.scan(unit, 0);
    return new SourceWords(finder.spans, finder.results);
  }

  /**
   * Maps a conditional jump in a method's bytecode to the source operand that it tests. The
   * compiler emits one jump per operand, in order. Returns empty if the match is ambiguous, for
   * example because the compiler emitted extra jumps.
   *
   * @param lines the source line of each conditional jump in the method
   * @param jump the index in {@code lines} of the jump to look up
   */
  public Optional<Operand> operand(List<Integer> lines, int jump, boolean isInLambda) {
    List<Operand> found = new ArrayList<>();
    for (Span span : spans) {
      List<Integer> jumps =
          IntStream.range(0, lines.size())
              .filter(i -> span.contains(lines.get(i)))
              .boxed()
              .toList();
      if ((span.lambda > 0) == isInLambda
          && jumps.size() == span.operands.size()
          && jumps.contains(jump)) {
        found.add(span.operands.get(jumps.indexOf(jump)));
      }
    }
    return found.stream().findFirst().filter(only -> found.size() == 1);
  }

  /**
   * Finds the expression that a lambda returns on the given line. For example, the name {@code add}
   * finds {@code seen.add(v)}. Returns empty unless exactly one expression matches.
   */
  public Optional<Operand> result(String name, int line) {
    List<Span> found =
        results.getOrDefault(name, List.of()).stream().filter(span -> span.contains(line)).toList();
    return found.size() == 1 ? Optional.of(found.get(0).operands.get(0)) : Optional.empty();
  }

  private static final class Finder extends TreeScanner<Void, Integer> {
    private final CompilationUnitTree unit;
    private final String text;
    private final SourcePositions positions;
    private final List<Span> spans = new ArrayList<>();
    private final Map<String, List<Span>> results = new LinkedHashMap<>();
    private final Set<Tree> collected = new LinkedHashSet<>();

    Finder(CompilationUnitTree unit, String text, SourcePositions positions) {
      this.unit = unit;
      this.text = text;
      this.positions = positions;
    }

    @Override
    public Void scan(Tree tree, Integer lambda) {
      Tree condition = conditionOf(tree);
      if (condition != null) {
        Tree head = tree instanceof DoWhileLoopTree ? condition : tree;
        add(
            new Span(lambda, line(start(head)), line(end(condition)), new ArrayList<>()),
            condition);
      }
      if (tree instanceof LambdaExpressionTree function) {
        addResult(function.getBody(), tree, start(tree));
      } else if (tree instanceof ReturnTree statement && lambda > 0) {
        addResult(statement.getExpression(), tree, lambda);
      }
      return super.scan(tree, tree instanceof LambdaExpressionTree ? start(tree) : lambda);
    }

    /**
     * Records a lambda's result expression if it is a method call or a variable. Types have not
     * been resolved yet, so non-boolean results are recorded too.
     */
    private void addResult(Tree result, Tree enclosing, int lambda) {
      Tree named = result instanceof MethodInvocationTree call ? call.getMethodSelect() : result;
      if (named instanceof MemberSelectTree || named instanceof IdentifierTree) {
        Operand operand = new Operand(end(result), textOf(result), false, order -> order != 0);
        results
            .computeIfAbsent(textOf(named).replaceFirst(".*[.>] ?", ""), name -> new ArrayList<>())
            .add(new Span(lambda, line(start(enclosing)), line(end(enclosing)), List.of(operand)));
      }
    }

    /** Returns a branch's or loop's condition, the tree itself if it is a condition, or null. */
    private static Tree conditionOf(Tree tree) {
      if (tree instanceof IfTree statement) {
        return statement.getCondition();
      } else if (tree instanceof WhileLoopTree loop) {
        return loop.getCondition();
      } else if (tree instanceof DoWhileLoopTree loop) {
        return loop.getCondition();
      } else if (tree instanceof ForLoopTree loop) {
        return loop.getCondition();
      } else if (tree instanceof ConditionalExpressionTree choice) {
        return choice.getCondition();
      }
      return tree != null && (isAndOr(tree) || isNot(tree) || isComparison(tree)) ? tree : null;
    }

    /**
     * Adds a condition's operands to {@code span}, and records the span. Overlapping spans are
     * merged if both are in the same lambda, or if neither is in a lambda.
     */
    private void add(Span span, Tree condition) {
      collect(condition, span.operands);
      Span last =
          spans.stream()
              .filter(other -> other.lambda == span.lambda)
              .reduce((a, b) -> b)
              .orElse(null);
      if (last != null && last.lastLine >= span.firstLine) {
        spans.remove(last);
        last.operands.addAll(span.operands);
        // A nested operand is evaluated before the operand around it, so sort by end offset.
        last.operands.sort(Comparator.comparingInt(Operand::end));
        spans.add(
            new Span(
                span.lambda,
                last.firstLine,
                Math.max(last.lastLine, span.lastLine),
                last.operands));
      } else {
        spans.add(span);
      }
    }

    private void collect(Tree tree, List<Operand> operands) {
      Tree core = tree;
      boolean isNegated = false;
      while (core instanceof ParenthesizedTree || isNot(core)) {
        isNegated ^= isNot(core);
        core =
            core instanceof UnaryTree not
                ? not.getExpression()
                : ((ParenthesizedTree) core).getExpression();
      }
      if (isAndOr(core)) {
        collect(((BinaryTree) core).getLeftOperand(), operands);
        collect(((BinaryTree) core).getRightOperand(), operands);
      } else if (!(core instanceof LiteralTree) && collected.add(core)) {
        IntPredicate isTrue = COMPARISONS.getOrDefault(core.getKind(), order -> order != 0);
        String sourceText =
            isNegated ? textOf(tree).replaceFirst("^\\((.*)\\)$", "$1") : textOf(core);
        operands.add(
            new Operand(
                end(core), sourceText, isComparison(core), isNegated ? isTrue.negate() : isTrue));
      }
    }

    private static boolean isAndOr(Tree tree) {
      return tree.getKind() == Tree.Kind.CONDITIONAL_AND
          || tree.getKind() == Tree.Kind.CONDITIONAL_OR;
    }

    private static boolean isNot(Tree tree) {
      return tree.getKind() == Tree.Kind.LOGICAL_COMPLEMENT;
    }

    private static boolean isComparison(Tree tree) {
      return COMPARISONS.containsKey(tree.getKind());
    }

    private String textOf(Tree tree) {
      return text.substring(start(tree), end(tree))
          .replaceAll("\\s+(?=\\.)", "")
          .replaceAll("\\s+", " ");
    }

    private int start(Tree tree) {
      return (int) positions.getStartPosition(unit, tree);
    }

    private int end(Tree tree) {
      return (int) positions.getEndPosition(unit, tree);
    }

    private int line(int position) {
      return (int) unit.getLineMap().getLineNumber(position);
    }
  }
}
