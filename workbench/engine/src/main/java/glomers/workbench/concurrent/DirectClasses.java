package glomers.workbench.concurrent;

import glomers.common.node.NodeProgram;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.ClassFiles;
import glomers.workbench.guard.ProgramFrames;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps a program whose classes are not rewritten from running on real threads. A test may pass
 * such a program directly to a simulation. Thread-safe.
 */
public final class DirectClasses {
  private static final ClassValue<Optional<SourceLocation>> FOUND =
      new ClassValue<>() {
        @Override
        protected Optional<SourceLocation> computeValue(Class<?> type) {
          // Our parts have no threads, and reading their classes would delay every command.
          return type.getName().startsWith("glomers.part") || ProgramFrames.isOurs(type.getName())
              ? Optional.empty()
              : new DirectClasses(type.getClassLoader()).inClass(type.getName());
        }
      };

  private final ClassLoader loader;
  private final Map<String, Optional<ClassModel>> models = new TreeMap<>();
  private final Set<MethodModel> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private DirectClasses(ClassLoader loader) {
    this.loader = loader;
  }

  /** Returns why the program is refused; empty unless its code can reach a thread or a timeout. */
  public static Optional<Located> refusal(NodeProgram program) {
    return FOUND
        .get(program.getClass())
        .map(line ->
            Located.of(
                "the program starts a thread or waits at ",
                line,
                ". A simulation can do that only if it compiles the program, so use the command simulate"));
  }

  private ClassModel model(String name) {
    return models.computeIfAbsent(name, this::read).orElse(null);
  }

  private Optional<ClassModel> read(String name) {
    if (ProgramFrames.isLibrary(name) || ProgramFrames.isOurs(name)) {
      return Optional.empty();
    }
    try (InputStream file = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
      return file == null
          ? Optional.empty()
          : Optional.of(ClassFile.of().parse(file.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Once a class has an instance, any of its methods may be called. */
  private Optional<SourceLocation> inClass(String name) {
    return inMethods(name, _ -> true);
  }

  private Optional<SourceLocation> inMethods(String name, Predicate<MethodModel> isReached) {
    return Stream.ofNullable(model(name))
        .flatMap(model -> model.methods().stream())
        .filter(method -> isReached.test(method) || method.methodName().equalsString("<clinit>"))
        .filter(seen::add)
        .flatMap(method -> inMethod(method).stream())
        .findFirst();
  }

  private Optional<SourceLocation> inMethod(MethodModel method) {
    int line = 0;
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      line = element instanceof LineNumber number ? number.line() : line;
      DirectMethodHandleDesc target = JdkCall.targetOf(element).orElse(null);
      if (target != null) {
        String owner = ClassFiles.binaryName(target.owner());
        if (JdkCall.of(target, this::model).filter(it -> it.kind().needsRewriting()).isPresent()) {
          return Optional.of(
              new SourceLocation(ClassFiles.sourceFile(method.parent().orElseThrow()), line));
        }
        boolean creates = target.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR;
        Optional<SourceLocation> found = inMethods(owner, it -> creates || JdkCall.is(it, target));
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }
}
