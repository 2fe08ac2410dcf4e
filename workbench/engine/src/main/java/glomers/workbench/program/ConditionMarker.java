package glomers.workbench.program;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.program.Condition.Kind;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Makes the {@link MarkedSource} of one file, by inserting calls of hooks into its text. For
 * example:
 *
 * <pre>{@code
 * a && n < 3            test(0, a) && test(1, side(1, n) < side(1, 3))
 * x instanceof Ack ack  (subject(2, x) instanceof Ack ack && matches(2))
 * switch (x) {          switch (side(3, x)) {
 *   case A -> run();      case A -> { takes(3, 4); run(); }
 * }                     }
 * }</pre>
 *
 * Single-use.
 */
final class ConditionMarker extends TreePathScanner<Void, Void> {
  private static final String HOOKS = " glomers.workbench.trace.Flow.";

  private final CompilationUnitTree unit;
  private final SourceFile file;
  private final JavacTask task;
  private final Trees trees;
  private final List<Condition> conditions;
  private final SortedMap<Integer, String> insertions = new TreeMap<>(); // by offset

  /** Creates a marker that appends the file's conditions to {@code conditions}. */
  ConditionMarker(
      CompilationUnitTree unit, SourceFile file, JavacTask task, List<Condition> conditions) {
    this.unit = unit;
    this.file = file;
    this.task = task;
    this.conditions = conditions;
    trees = Trees.instance(task);
  }

  SourceFile mark() {
    scan(new TreePath(unit), null);
    StringBuilder text = new StringBuilder(file.text());
    insertions.reversed().forEach(text::insert);
    return new SourceFile(file.path(), text.toString());
  }

  @Override
  public Void scan(Tree tree, Void none) {
    if (tree instanceof ExpressionTree && !isConnective(tree) && end(tree) > 0) {
      TreePath path = new TreePath(getCurrentPath(), tree);
      boolean isOperand = !(tree instanceof ConditionalExpressionTree) && isTested(path);
      // A call would make a constant variable, which changes what compiles, as in while (FOREVER).
      if ((isOperand || isComparison(tree)) && !isConstant(tree)) {
        markOperand(path);
      }
    }
    if (tree instanceof SwitchTree it) {
      markSwitch(it, it.getExpression(), it.getCases());
    } else if (tree instanceof SwitchExpressionTree it) {
      markSwitch(it, it.getExpression(), it.getCases());
    }
    return super.scan(tree, null);
  }

  private void markOperand(TreePath path) {
    Tree core = path.getLeaf();
    Tree shown = core;
    for (Tree outer : path.getParentPath()) {
      if (outer.getKind() == Tree.Kind.LOGICAL_COMPLEMENT) {
        shown = shown == core ? outer : core;
      } else if (!(outer instanceof ParenthesizedTree)) {
        break;
      }
    }
    if (textOf(core).endsWith(".hasNext()") && !isInIf(path)) {
      return; // like a for-each loop, it decides nothing that a trace should show
    }
    int id = add(end(core), shown == core ? Kind.OPERAND : Kind.NEGATED, textOf(shown));
    if (core instanceof InstanceOfTree test && test.getPattern() != null) {
      // A call around the pattern would hide its variables.
      wrap(core, "(", " &&" + HOOKS + "matches(" + id + "))");
      wrapInCall(test.getExpression(), "subject", id);
      return;
    }
    wrapInCall(core, "test", id);
    if (core instanceof InstanceOfTree test) {
      wrapInCall(test.getExpression(), "side", id);
    } else if (core instanceof BinaryTree pair && isComparison(pair)) {
      wrapInCall(pair.getLeftOperand(), "side", id);
      wrapInCall(pair.getRightOperand(), "side", id);
    }
  }

  private void markSwitch(Tree whole, Tree selector, List<? extends CaseTree> cases) {
    if (cases.isEmpty()) {
      return;
    }
    String takes = "switch " + textOf(selector) + " takes ";
    int id = add(start(whole), Kind.DEFAULT, takes + "no case");
    wrapInCall(((ParenthesizedTree) selector).getExpression(), "side", id);
    TypeMirror type = trees.getTypeMirror(new TreePath(getCurrentPath(), selector));
    boolean mayTakeNone = whole instanceof SwitchTree && !isInterface(type);
    for (CaseTree next : cases) {
      List<Tree.Kind> labels = next.getLabels().stream().map(Tree::getKind).toList();
      boolean isDefault = labels.contains(Tree.Kind.DEFAULT_CASE_LABEL);
      String head =
          textOf(
              start(next),
              end(next.getGuard() == null ? next.getLabels().getLast() : next.getGuard()));
      mayTakeNone &=
          !isDefault && !labels.contains(Tree.Kind.PATTERN_CASE_LABEL) && !head.equals("case null");
      String call =
          HOOKS
              + "takes(%s, %s); "
                  .formatted(
                      id, add(start(next), isDefault ? Kind.DEFAULT : Kind.CASE, takes + head));
      if (next.getBody() != null) {
        boolean yields =
            whole instanceof SwitchExpressionTree && next.getBody() instanceof ExpressionTree;
        wrap(start(next.getBody()), end(next), "{" + call + (yields ? "yield " : ""), "}");
      } else {
        int first =
            next.getStatements().isEmpty() ? end(next) : start(next.getStatements().getFirst());
        wrap(first, first, call, "");
      }
    }
    if (mayTakeNone) {
      String call = HOOKS + "takes(%s, %<s);".formatted(id);
      int first = start(cases.getFirst());
      wrap(
          first,
          first,
          cases.getFirst().getBody() == null ? "default:" + call + " break; " : "default ->" + call,
          "");
    }
  }

  private boolean isTested(TreePath path) {
    Tree tree = path.getLeaf();
    TreePath parent = path.getParentPath();
    return switch (parent.getLeaf()) {
      case IfTree _, WhileLoopTree _, DoWhileLoopTree _, ForLoopTree _ -> true;
      case ConditionalExpressionTree it -> it.getCondition() == tree || isTested(parent);
      case CaseTree it -> it.getGuard() == tree;
      case ParenthesizedTree _ -> isTested(parent);
      case LambdaExpressionTree _, ReturnTree _ -> isInPredicate(parent);
      case Tree other -> isConnective(other);
    };
  }

  private static boolean isInIf(TreePath path) {
    TreePath parent = path.getParentPath();
    return isConnective(parent.getLeaf()) ? isInIf(parent) : parent.getLeaf() instanceof IfTree;
  }

  /** Whether the innermost lambda or method around a tree is a lambda that returns a boolean. */
  private boolean isInPredicate(TreePath path) {
    if (!(path.getLeaf() instanceof LambdaExpressionTree)) {
      return !(path.getLeaf() instanceof MethodTree) && isInPredicate(path.getParentPath());
    }
    return task.getTypes().asElement(trees.getTypeMirror(path)) instanceof TypeElement type
        && ElementFilter.methodsIn(task.getElements().getAllMembers(type)).stream()
            .filter(it -> it.getModifiers().contains(Modifier.ABSTRACT))
            .allMatch(it -> it.getReturnType().getKind() == TypeKind.BOOLEAN);
  }

  private boolean isInterface(TypeMirror type) {
    return task.getTypes().asElement(task.getTypes().erasure(type)) instanceof TypeElement it
        && it.getKind().isInterface();
  }

  private boolean isConstant(Tree tree) {
    return switch (tree) {
      case LiteralTree _ -> true;
      case ParenthesizedTree it -> isConstant(it.getExpression());
      case UnaryTree it -> isConstant(it.getExpression());
      case TypeCastTree it -> isConstant(it.getExpression());
      case ConditionalExpressionTree it ->
          Stream.of(it.getCondition(), it.getTrueExpression(), it.getFalseExpression())
              .allMatch(this::isConstant);
      case BinaryTree it -> isConstant(it.getLeftOperand()) && isConstant(it.getRightOperand());
      default ->
          trees.getElement(new TreePath(getCurrentPath(), tree)) instanceof VariableElement it
              && it.getConstantValue() != null;
    };
  }

  private static boolean isConnective(Tree tree) {
    return switch (tree.getKind()) {
      case CONDITIONAL_AND, CONDITIONAL_OR, LOGICAL_COMPLEMENT, PARENTHESIZED -> true;
      default -> false;
    };
  }

  private static boolean isComparison(Tree tree) {
    return switch (tree.getKind()) {
      case EQUAL_TO, NOT_EQUAL_TO, LESS_THAN, LESS_THAN_EQUAL, GREATER_THAN, GREATER_THAN_EQUAL ->
          true;
      default -> false;
    };
  }

  /** Adds a condition, and returns its number. */
  private int add(int offset, Kind kind, String text) {
    int line = (int) unit.getLineMap().getLineNumber(offset);
    conditions.add(
        new Condition(
            conditions.size(),
            new SourceLocation(file.path().getFileName().toString(), line),
            kind,
            text));
    return conditions.size() - 1;
  }

  private void wrapInCall(Tree tree, String hook, int id) {
    wrap(tree, HOOKS + hook + "(" + id + ", ", ")");
  }

  private void wrap(Tree tree, String before, String after) {
    wrap(start(tree), end(tree), before, after);
  }

  /** Surrounds a range of the text. Outer ranges must be wrapped first. */
  private void wrap(int start, int end, String before, String after) {
    insertions.merge(start, before, String::concat);
    insertions.merge(end, after, (outer, inner) -> inner + outer);
  }

  private String textOf(Tree tree) {
    return textOf(start(tree), end(tree));
  }

  private String textOf(int start, int end) {
    return file.text().substring(start, end).replaceAll("\\s+(?=\\.)", "").replaceAll("\\s+", " ");
  }

  private int start(Tree tree) {
    return (int) trees.getSourcePositions().getStartPosition(unit, tree);
  }

  private int end(Tree tree) {
    return (int) trees.getSourcePositions().getEndPosition(unit, tree);
  }
}
