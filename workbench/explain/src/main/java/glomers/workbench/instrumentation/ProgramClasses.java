package glomers.workbench.instrumentation;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.program.SourceLines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** An index of a program's classes, fields and methods. Immutable after construction. */
final class ProgramClasses {
  private static final String OBJECT = "java/lang/Object";

  /** Matches the library classes for which every method call is instrumented. */
  private static final Pattern OBSERVED_CLASSES =
      Pattern.compile(
          "java/util/(?!function/|stream/(?!\\w*Stream$)|regex/(?!Matcher)|random/|Optional|Objects).*"
              + "|java/(nio/(charset/)?|security/|text/)\\w+|javax/crypto/\\w+"
              + "|java/lang/(Iterable|Number|StringBuffer|StringBuilder|Thread|ThreadLocal|invoke/VarHandle)"
              + "|glomers/common/node/(Disk|Node|Environment\\$Timer)");

  /**
   * Matches the library methods whose calls are instrumented even though their class does not match
   * {@link #OBSERVED_CLASSES}. Methods are written as {@code owner.name}.
   */
  private static final Pattern OBSERVED_METHODS =
      Pattern.compile(
          "\\[.*\\.clone|java/lang/(Object\\.(wait|notify(All)?|equals|hashCode|toString)"
              + "|String\\.(format(ted)?|join|valueOf)|System\\.arraycopy)"
              + "|java/io/Print(Stream|Writer)\\.(format|print(f|ln)?)"
              + "|java/util/Objects\\.(equals|hash(Code)?|toString)");

  private final Map<String, Field> fields = new HashMap<>(); // by owner and name
  private final Map<String, List<String>> supertypes =
      new HashMap<>(); // the superclass comes first
  private final Set<String> methods = new HashSet<>(); // each is owner.name plus the descriptor
  private final SourceLines source;

  ProgramClasses(Collection<byte[]> classFiles, SourceLines source) {
    this.source = source;
    for (byte[] classFile : classFiles) {
      ClassReader reader = new ClassReader(classFile);
      List<String> types = new ArrayList<>(List.of(reader.getSuperName()));
      types.addAll(List.of(reader.getInterfaces()));
      supertypes.put(reader.getClassName(), types);
      reader.accept(new Reader(reader.getClassName()), ClassReader.SKIP_FRAMES);
    }
  }

  /** Whether the program itself defines the class with this internal name. */
  boolean hasClass(String name) {
    return supertypes.containsKey(name);
  }

  /**
   * Returns the program's types that have a static initializer, among a type and its supertypes.
   */
  Stream<String> withInitializer(String type) {
    return Stream.concat(
        Stream.of(type).filter(own -> methods.contains(key(own, "<clinit>()V"))),
        supertypes.getOrDefault(type, List.of()).stream().flatMap(this::withInitializer));
  }

  /** Looks up a field in {@code owner} and its superclasses; empty if it is a library field. */
  Optional<Field> findField(String owner, String name) {
    String declaring = owner;
    while (declaring != null && !fields.containsKey(key(declaring, name))) {
      declaring = hasClass(declaring) ? supertypes.get(declaring).get(0) : null;
    }
    return Optional.ofNullable(fields.get(key(declaring, name)));
  }

  /**
   * Returns the library class that a call resolves to, or empty if the call is not instrumented.
   */
  Optional<String> observedOwner(Handle called) {
    return externalOwner(called.getOwner(), called.getName() + called.getDesc())
        .filter(owner ->
            OBSERVED_CLASSES.matcher(owner).matches()
                || OBSERVED_METHODS.matcher(owner + "." + called.getName()).matches());
  }

  /**
   * Returns the library class or interface that a call resolves to, or empty if it resolves to one
   * of the program's own methods.
   *
   * @param owner the class named in the call instruction
   * @param method the method's name followed by its descriptor
   */
  private Optional<String> externalOwner(String owner, String method) {
    if (!hasClass(owner)) {
      return Optional.of(owner);
    }
    if (methods.contains(key(owner, method))) {
      return Optional.empty();
    }
    // Object is merely the default superclass, so choose it only if no other supertype is found.
    List<String> found =
        supertypes.get(owner).stream()
            .flatMap(type -> externalOwner(type, method).stream())
            .toList();
    return found.stream()
        .filter(type -> !type.equals(OBJECT))
        .findFirst()
        .or(() -> found.stream().findFirst());
  }

  private static String key(String owner, String name) {
    return owner + "." + name;
  }

  /** Indexes the methods and fields of a class, and finds each field's source location. */
  private final class Reader extends ClassVisitor {
    private final String owner;
    private String file = "";

    Reader(String owner) {
      super(Opcodes.ASM9);
      this.owner = owner;
    }

    @Override
    public void visitSource(String source, String debug) {
      file = source;
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String descriptor, String signature, Object value) {
      String type = Type.getType(descriptor).getClassName();
      String simple = type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
      fields.put(
          key(owner, name),
          new Field(owner, name, simple, access, locationOf(simple + " " + name)));
      return null;
    }

    /**
     * Locates a field declared without an initializer. Class files have no line numbers for fields,
     * so this searches the source text. Returns just the file name if there is no unique match.
     */
    private SourceLocation locationOf(String declaration) {
      return source.onlyLineWith(declaration + ";").orElse(new SourceLocation(file, 0));
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      methods.add(key(owner, name + descriptor));
      if (!name.startsWith("<")) {
        return null;
      }
      return new MethodVisitor(Opcodes.ASM9) {
        private int line;

        @Override
        public void visitLineNumber(int number, Label start) {
          line = number;
        }

        @Override
        public void visitFieldInsn(int opcode, String fieldOwner, String field, String type) {
          if (fieldOwner.equals(owner)
              && (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC)) {
            fields.computeIfPresent(
                key(fieldOwner, field),
                (key, assigned) ->
                    assigned.location().isKnown()
                        ? assigned
                        : assigned.withLocation(new SourceLocation(file, line)));
          }
        }
      };
    }
  }
}
