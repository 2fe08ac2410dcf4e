package glomers.workbench.program;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import glomers.workbench.concurrent.JdkCall;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/**
 * Finds the {@linkplain JdkCall#refusal calls that a simulation does not offer}. It sees calls of
 * the JDK in the program's source, not what a call does inside of the JDK or by reflection. Used
 * for one file.
 */
final class SimulationRules extends TreePathScanner<Void, Void> {
  private final CompilationUnitTree unit;
  private final SourceFile source;
  private final Trees trees;
  private final Types types;
  private final Elements elements;
  private final Set<String> reported = new LinkedHashSet<>();
  private final List<SourceProblem> problems = new ArrayList<>();

  private SimulationRules(
      CompilationUnitTree unit, SourceFile source, Trees trees, JavacTask task) {
    this.unit = unit;
    this.source = source;
    this.trees = trees;
    types = task.getTypes();
    elements = task.getElements();
  }

  /** The calls in a file that a simulation does not offer. The file must have been analyzed. */
  static List<SourceProblem> check(
      CompilationUnitTree unit, SourceFile source, Trees trees, JavacTask task) {
    SimulationRules rules = new SimulationRules(unit, source, trees, task);
    rules.scan(unit, null);
    return rules.problems;
  }

  @Override
  public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
    check(tree);
    return super.visitMethodInvocation(tree, unused);
  }

  @Override
  public Void visitNewClass(NewClassTree tree, Void unused) {
    check(tree);
    return super.visitNewClass(tree, unused);
  }

  @Override
  public Void visitMemberReference(MemberReferenceTree tree, Void unused) {
    check(tree);
    return super.visitMemberReference(tree, unused);
  }

  private void check(Tree tree) {
    Element called = trees.getElement(getCurrentPath());
    if (!(called instanceof ExecutableElement method)
        || !(called.getEnclosingElement() instanceof TypeElement owner)) {
      return;
    }
    // An anonymous class has a constructor of its own, which calls that of its superclass.
    boolean isInherited =
        owner.getSimpleName().isEmpty() && called.getKind() == ElementKind.CONSTRUCTOR;
    TypeElement declaring =
        isInherited ? (TypeElement) types.asElement(owner.getSuperclass()) : owner;
    JdkCall call =
        new JdkCall(
            JdkCall.classNamed(elements.getBinaryName(declaring).toString()),
            called.getSimpleName().toString(),
            method.getParameters().stream()
                .map(it -> types.erasure(it.asType()).toString())
                .toList(),
            called.getModifiers().contains(Modifier.STATIC));
    call.refusal().ifPresent(message -> report(tree, called, owner, message));
  }

  private void report(Tree tree, Element called, TypeElement owner, String message) {
    String call =
        called.getKind() == ElementKind.CONSTRUCTOR
            ? "new " + (tree instanceof NewClassTree made ? made.getIdentifier() : owner)
            : owner.getSimpleName() + "." + called.getSimpleName();
    long position = position(tree, called);
    if (position < 0) { // in code that the compiler added, such as the call of super()
      return;
    }
    long line = unit.getLineMap().getLineNumber(position);
    long column = unit.getLineMap().getColumnNumber(position);
    if (reported.add(line + " " + message)) { // once for a chain of such calls
      problems.add(SourceProblem.at(source, line, column, call + " " + message));
    }
  }

  /** Where a constructor's call begins, or else the name of a method. */
  private long position(Tree tree, Element called) {
    return tree instanceof MethodInvocationTree call && called.getKind() == ElementKind.METHOD
        ? trees.getSourcePositions().getEndPosition(unit, call.getMethodSelect())
            - called.getSimpleName().length()
        : trees.getSourcePositions().getStartPosition(unit, tree);
  }
}
