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
 * Finds hash tables whose iteration order can differ between runs with the same seed. Their keys
 * use identity hash codes: enums, arrays, lambdas and some JDK classes. The check relies on
 * declared key types, and ignores tables that the program never iterates over. Single-use.
 */
final class UnseededOrders extends TreePathScanner<Void, Void> {
  private static final Pattern TABLE_FACTORY =
      Pattern.compile(
          "java\\.util\\.((concurrent\\.Concurrent|Weak|Identity)?HashMap|HashSet|Hashtable)"
              + "\\.(<init>|new\\w+)"
              + "|java\\.util\\.stream\\.Collectors\\.(toSet|to(Concurrent)?Map|groupingBy\\w*)");

  /** Matches the names of methods that iterate over their receiver or an argument. */
  private static final Pattern ITERATING_METHOD =
      Pattern.compile(
          "forEach|iterator|stream|toArray|keySet|values|entrySet|copyOf|addAll|putAll|<init>");

  /** Matches broad key types. They get no warning, as subtypes may override {@code hashCode}. */
  private static final Pattern GENERAL_TYPE =
      Pattern.compile("java\\.lang\\.(Object|Number|Comparable|CharSequence|Record)");

  private final Trees trees;
  private final JavacTask task;
  private final List<Table> found = new ArrayList<>();
  // An iterated table is identified by its "new" expression if known, or else by its key type.
  private final Set<Object> iterated = new LinkedHashSet<>();

  private record Table(Tree creation, String keyType, String warning) {}

  private UnseededOrders(JavacTask task) {
    this.task = task;
    trees = Trees.instance(task);
  }

  /**
   * Returns a warning for each hash table that is iterated in an unreproducible order. The compiler
   * must already have analysed {@code units}.
   */
  static List<String> check(List<CompilationUnitTree> units, JavacTask task) {
    UnseededOrders orders = new UnseededOrders(task);
    units.forEach(unit -> orders.scan(new TreePath(unit), null));
    return orders.found.stream()
        .filter(table ->
            orders.iterated.contains(table.creation) || orders.iterated.contains(table.keyType))
        .map(Table::warning)
        .distinct()
        .toList();
  }

  @Override
  public Void visitEnhancedForLoop(EnhancedForLoopTree tree, Void unused) {
    recordIteration(tree.getExpression());
    return super.visitEnhancedForLoop(tree, null);
  }

  @Override
  public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
    if (ITERATING_METHOD.matcher(tree.getIdentifier()).matches()) {
      recordIteration(tree.getExpression());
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

  /**
   * Records that the program iterates over {@code expression}. If the exact hash table can't be
   * identified, every table with the same key type is assumed to be iterated.
   */
  private void recordIteration(Tree expression) {
    TreePath path = new TreePath(getCurrentPath(), expression);
    Element variable = trees.getElement(path);
    TypeMirror type = trees.getTypeMirror(path);
    if (variable != null
        && trees.getTree(variable) instanceof VariableTree declared
        && declared.getInitializer() instanceof NewClassTree creation) {
      iterated.add(creation);
    } else if (String.valueOf(type)
        .matches("[\\w.]*(Set|Map|Hashtable|KeySetView|Collection)<.*")) {
      keyType(type).ifPresent(key -> iterated.add(key.toString()));
    }
  }

  private void check(Tree tree, List<? extends Tree> arguments) {
    Element called = trees.getElement(getCurrentPath());
    String name = called == null ? "" : called.getEnclosingElement() + "." + called.getSimpleName();
    if (called != null && ITERATING_METHOD.matcher(called.getSimpleName()).matches()) {
      arguments.forEach(this::recordIteration);
    }
    CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
    // Some overloads of toMap and groupingBy take a map factory, such as TreeMap::new.
    boolean choosesTable =
        arguments.size() == 4 || (arguments.size() == 3 && name.contains("groupingBy"));
    long position = trees.getSourcePositions().getStartPosition(unit, tree);
    if (!TABLE_FACTORY.matcher(name).matches() || choosesTable || position < 0) {
      return;
    }
    boolean byIdentity = name.contains("IdentityHashMap");
    Optional<TypeMirror> key = keyType(trees.getTypeMirror(getCurrentPath()));
    if (key.isPresent() && (byIdentity || isUnseeded(key.get(), new LinkedHashSet<>()))) {
      String warning =
          ("%s:%s creates a hash table with %s keys. Their order can change each time Java starts."
                  + " If your code loops over that table, the same seed may give different runs. Use a"
                  + " LinkedHashSet or LinkedHashMap for a fixed order.")
              .formatted(
                  unit.getSourceFile().getName().replaceFirst(".*[/\\\\]", ""),
                  unit.getLineMap().getLineNumber(position),
                  key.get().toString().replaceAll("\\w+\\.", ""));
      found.add(new Table(tree, key.get().toString(), warning));
    }
  }

  /** Returns the key type of a table, or of the table that a collector or function produces. */
  private static Optional<TypeMirror> keyType(TypeMirror type) {
    if (type instanceof WildcardType bounded) {
      return keyType(bounded.getExtendsBound());
    }
    if (!(type instanceof DeclaredType declared) || declared.getTypeArguments().isEmpty()) {
      return Optional.empty();
    }
    List<? extends TypeMirror> arguments = declared.getTypeArguments();
    return declared.asElement().toString().matches("java\\.util\\.(stream|function)\\..*")
        ? keyType(arguments.getLast())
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
    if (GENERAL_TYPE.matcher(element.toString()).matches()) {
      return false;
    }
    boolean isUserType = trees.getTree(element) != null;
    if (!overridesHashCode(element)) {
      return element.getKind().isInterface()
          ? !isUserType || task.getElements().isFunctionalInterface(element)
          : !isUserType;
    }
    Stream<TypeMirror> fields =
        ElementFilter.fieldsIn(
                isUserType && seen.add(element) ? element.getEnclosedElements() : List.of())
            .stream()
            .filter(field -> !field.getModifiers().contains(Modifier.STATIC))
            .map(Element::asType);
    return Stream.concat(declared.getTypeArguments().stream(), fields)
        .anyMatch(part -> isUnseeded(part, seen));
  }

  private boolean overridesHashCode(TypeElement type) {
    return ElementFilter.methodsIn(task.getElements().getAllMembers(type)).stream()
        .filter(method -> method.getSimpleName().contentEquals("hashCode"))
        .anyMatch(method -> !method.getEnclosingElement().toString().equals("java.lang.Object"));
  }
}
