package glomers.workbench.guard;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.function.BiConsumer;

/** Rewrites a synchronized method to enter and exit its monitor through calls. */
public final class SynchronizedMethod implements CodeTransform {
  private final ClassDesc owner;
  private final MethodModel method;
  private final BiConsumer<CodeBuilder, String> call;
  private Label begin;

  /** {@code call} emits the call "enter" or "exit", whose monitor is on the stack. */
  public SynchronizedMethod(
      ClassDesc owner, MethodModel method, BiConsumer<CodeBuilder, String> call) {
    this.owner = owner;
    this.method = method;
    this.call = call;
  }

  /** Returns the first line of a method's code; 0 if it is unknown. */
  public static int firstLine(MethodModel method) {
    return method.code().stream()
        .flatMap(CodeModel::elementStream)
        .filter(LineNumber.class::isInstance)
        .mapToInt(it -> ((LineNumber) it).line())
        .findFirst()
        .orElse(0);
  }

  @Override
  public void atStart(CodeBuilder code) {
    begin = callMonitor(code.lineNumber(firstLine(method)), "enter").newBoundLabel();
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    (element instanceof ReturnInstruction ? callMonitor(code, "exit") : code).with(element);
  }

  /** Appends a handler that exits the monitor if an exception escapes, as the JVM would. */
  @Override
  public void atEnd(CodeBuilder code) {
    Label end = code.newBoundLabel();
    // This catch-all handler is added last, so the method's own handlers take precedence.
    callMonitor(code.exceptionCatchAll(begin, end, end), "exit").athrow();
  }

  private CodeBuilder callMonitor(CodeBuilder code, String name) {

    call.accept(method.flags().has(AccessFlag.STATIC) ? code.ldc(owner) : code.aload(0), name);
    return code;
  }
}
