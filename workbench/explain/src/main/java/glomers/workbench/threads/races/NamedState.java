package glomers.workbench.threads.races;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.instrumentation.Field;
import glomers.workbench.instrumentation.ThreadSafety;
import java.util.regex.Pattern;

/**
 * Identifies shared state in a race report. The state is a field, a collection stored in a field, a
 * nested collection, such as a list in a map, or one that only local variables hold. Immutable.
 *
 * @param type the name of the state's type, without the package
 * @param isNested whether the state is an element of the field's collection
 */
record NamedState(Field field, String type, boolean isNested) {
  private static final Pattern SYNCHRONIZED =
      Pattern.compile(
          "Synchronized(RandomAccess)?(?=(Sorted|Navigable)?(Collection|List|Set|Map)$)");

  /** Whether the state is a synchronised wrapper, whose lock protects calls but not iteration. */
  boolean isSynchronized() {
    return SYNCHRONIZED.matcher(type).lookingAt();
  }

  /** Identifies a collection that {@code field} holds directly. */
  static NamedState in(Field field, Object collection) {
    return new NamedState(field, ThreadSafety.typeName(collection), false);
  }

  /** Identifies a collection or an array that no field holds, by the line that first uses it. */
  static NamedState local(SourceLocation firstUse, Object collection) {
    return in(new Field("", "", ThreadSafety.typeName(collection), 0, firstUse), collection);
  }

  /** Identifies a collection that is nested in this collection. */
  NamedState element(Object collection) {
    return new NamedState(field, ThreadSafety.typeName(collection), true);
  }

  /** Returns the state's name, type and source location, phrased as the subject of a sentence. */
  String description() {
    if (field.name().isEmpty()) {
      return typeWithArticle("A") + " that is first used at " + field.location();
    }
    String name = (field.isStatic() ? "the static field `" : "`") + field.name() + "`";
    String location = " (" + field.location() + ")";
    return isNested
        ? typeWithArticle("A") + " in " + name + location
        : name + ", " + typeWithArticle("a") + location + ",";
  }

  private String typeWithArticle(String article) {
    String name =
        isSynchronized() ? SYNCHRONIZED.matcher(type).replaceFirst("synchronized ") : type;
    return article + ("aeiouAEIOU".indexOf(name.charAt(0)) < 0 ? " " : "n ") + name;
  }
}
