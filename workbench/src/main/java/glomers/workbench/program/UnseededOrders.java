package glomers.workbench.program;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the hash tables whose order no seed decides, because the JVM chooses the hashes of their
 * keys: enums, arrays, lambdas, and the JDK's objects without {@code hashCode}. It names only those
 * that the program loops over, and goes by the declared type of the keys. Used once.
 */
final class UnseededOrders extends TreePathScanner<Void, Void> {
  private static final Pattern TABLE =
      Pattern.compile(
          "java\\.util\\.((concurrent\\.Concurrent|Weak|Identity)?HashMap|HashSet|Hashtable)"
              + "\\.(<init>|new\\w+)"
              + "|java\\.util\\.stream\\.Collectors\\.(toSet|to(Concurrent)?Map|groupingBy\\w*)");

  /** The methods that go through the table that they are called on, or that they are given. */
  private static final Pattern LOOP =
      Pattern.compile(
          "forEach|iterator|stream|toArray|keySet|values|entrySet|copyOf|addAll|putAll|<init>");

  /** Their subtypes have hashes of their own. */
  private static final Pattern GENERAL =
      Pattern.compile("java\\.lang\\.(Object|Number|Comparable|CharSequence|Record)");

  private final Trees trees;
  private final JavacTask task;
  private final List<Table> found = new ArrayList<>();
  private final Set<Object> looped = new LinkedHashSet<>(); // tables, or else the types of keys

  private record Table(Tree made, String key, String warning) {}

  private UnseededOrders(JavacTask task) {
    this.task = task;
    trees = Trees.instance(task);
  }

  /** A warning for each such table in a program's files, which must have been analyzed. */
  static List<String> check(List<CompilationUnitTree> units, JavacTask task) {
    UnseededOrders orders = new UnseededOrders(task);
    units.forEach(unit -> orders.scan(new TreePath(unit), null));
    return orders.found.stream()
        .filter(table -> orders.looped.contains(table.made) || orders.looped.contains(table.key))
        .map(Table::warning)
        .distinct()
        .toList();
  }

  @Override
  public Void visitEnhancedForLoop(EnhancedForLoopTree tree, Void unused) {
    loopsOver(tree.getExpression());
    return super.visitEnhancedForLoop(tree, null);
  }

  @Override
  public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
    if (LOOP.matcher(tree.getIdentifier()).matches()) {
      loopsOver(tree.getExpression());
    }
    return super.visitMemberSelect(tree, null);
  }

  @Override
  public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
    check(tree, tree.getArguments());
    return super.visitMethodInvocation(tree, null);
  }

  @Override
  public Void visitNewClass(NewClassTree tree, Void unused) {
    check(tree, tree.getArguments());
    return super.visitNewClass(tree, null);
  }

  @Override
  public Void visitMemberReference(MemberReferenceTree tree, Void unused) {
    check(tree, List.of());
    return super.visitMemberReference(tree, null);
  }

  /** Unless a variable was declared with a table of its own, it may be any with such keys. */
  private void loopsOver(Tree expression) {
    TreePath path = new TreePath(getCurrentPath(), expression);
    Element variable = trees.getElement(path);
    TypeMirror type = trees.getTypeMirror(path);
    if (variable != null
        && trees.getTree(variable) instanceof VariableTree declared
        && declared.getInitializer() instanceof NewClassTree made) {
      looped.add(made);
    } else if (String.valueOf(type)
        .matches("[\\w.]*(Set|Map|Hashtable|KeySetView|Collection)<.*")) {
      key(type).ifPresent(key -> looped.add(key.toString()));
    }
  }

  private void check(Tree tree, List<? extends Tree> arguments) {
    Element called = trees.getElement(getCurrentPath());
    String name = called == null ? "" : called.getEnclosingElement() + "." + called.getSimpleName();
    if (called != null && LOOP.matcher(called.getSimpleName()).matches()) {
      arguments.forEach(this::loopsOver);
    }
    CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
    boolean choosesTable = // as in toMap(key, value, merge, TreeMap::new)
        arguments.size() == 4 || (arguments.size() == 3 && name.contains("groupingBy"));
    long position = trees.getSourcePositions().getStartPosition(unit, tree);
    if (!TABLE.matcher(name).matches() || choosesTable || position < 0) {
      return;
    }
    boolean byIdentity = name.contains("IdentityHashMap");
    Optional<TypeMirror> key = key(trees.getTypeMirror(getCurrentPath()));
    if (key.isPresent() && (byIdentity || isUnseeded(key.get(), new LinkedHashSet<>()))) {
      String warning =
          ("%s:%d makes a hash table whose order can change with each start of Java, because of its"
                  + " keys (%s). So a seed may not repeat a run that loops over it. A LinkedHashSet"
                  + " or LinkedHashMap keeps its order.")
              .formatted(
                  unit.getSourceFile().getName().replaceFirst(".*[/\\\\]", ""),
                  unit.getLineMap().getLineNumber(position),
                  key.get().toString().replaceAll("\\w+\\.", ""));
      found.add(new Table(tree, key.get().toString(), warning));
    }
  }

  /** The keys of a table, or of the table that a collector or a function makes. */
  private static Optional<TypeMirror> key(TypeMirror type) {
    if (type instanceof WildcardType bounded) {
      return key(bounded.getExtendsBound());
    }
    if (!(type instanceof DeclaredType declared) || declared.getTypeArguments().isEmpty()) {
      return Optional.empty();
    }
    List<? extends TypeMirror> arguments = declared.getTypeArguments();
    return declared.asElement().toString().matches("java\\.util\\.(stream|function)\\..*")
        ? key(arguments.get(arguments.size() - 1))
        : Optional.of(arguments.get(0));
  }

  private boolean isUnseeded(TypeMirror type, Set<Element> seen) {
    if (!(type instanceof DeclaredType declared)) {
      return type.getKind() == TypeKind.ARRAY;
    }
    TypeElement element = (TypeElement) declared.asElement();
    if (element.getKind() == ElementKind.ENUM) {
      return true;
    }
    if (GENERAL.matcher(element.toString()).matches()) {
      return false;
    }
    boolean isOwn = trees.getTree(element) != null;
    if (!hasHash(element)) {
      return element.getKind().isInterface()
          ? !isOwn || task.getElements().isFunctionalInterface(element)
          : !isOwn;
    }
    Stream<TypeMirror> fields =
        ElementFilter.fieldsIn(
                isOwn && seen.add(element) ? element.getEnclosedElements() : List.of())
            .stream()
            .filter(field -> !field.getModifiers().contains(Modifier.STATIC))
            .map(Element::asType);
    return Stream.concat(declared.getTypeArguments().stream(), fields)
        .anyMatch(part -> isUnseeded(part, seen));
  }

  private boolean hasHash(TypeElement type) {
    return ElementFilter.methodsIn(task.getElements().getAllMembers(type)).stream()
        .filter(method -> method.getSimpleName().contentEquals("hashCode"))
        .anyMatch(method -> !method.getEnclosingElement().toString().equals("java.lang.Object"));
  }
}
