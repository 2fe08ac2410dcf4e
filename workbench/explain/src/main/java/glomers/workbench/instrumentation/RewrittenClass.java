package glomers.workbench.instrumentation;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.ProgramFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Instruments one class. Selected library calls are wrapped in {@link Bridge} methods. */
final class RewrittenClass extends ClassVisitor {
  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.*)\\$\\d+");

  final ProgramClasses classes;
  private final List<Site> sites;
  private final List<Bridge> bridges = new ArrayList<>();
  private String name = "";
  private String file = "";
  private boolean isInterface;

  RewrittenClass(ClassVisitor writer, ProgramClasses classes, List<Site> sites) {
    super(Opcodes.ASM9, writer);
    this.classes = classes;
    this.sites = sites;
  }

  String name() {
    return name;
  }

  String displayName() {
    return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('$')) + 1);
  }

  /**
   * Returns a method's name as shown to users. A lambda is named after its enclosing method, and a
   * constructor appears as {@code new Foo}.
   */
  String displayName(String method) {
    String enclosing = LAMBDA.matcher(method).replaceFirst("$1");
    return enclosing.replaceFirst("^(<init>|new)$", "new " + displayName());
  }

  /** Registers a site in this class and returns its index. */
  int addSite(int line, String method, AccessKind access, MethodEffects call, Field field) {
    sites.add(new Site(new SourceLocation(file, line), method, access, call, field));
    return sites.size() - 1;
  }

  /** Sets the line number of a site that was registered before its line was known. */
  void setLine(int site, int line) {
    Site old = sites.get(site);
    SourceLocation location = new SourceLocation(file, line);
    sites.set(site, new Site(location, old.method(), old.access(), old.call(), old.field()));
  }

  /** Adds a method that wraps {@code target} in {@link Probe} calls, and returns its handle. */
  Handle addBridge(int opcode, Handle target, int site) {
    String method = opcode == Opcodes.NEW ? "new" : target.getName();
    Bridge bridge =
        new Bridge(name, method + ProgramFrames.ADDED + bridges.size(), opcode, target, site);
    bridges.add(bridge);
    return bridge.handle(isInterface);
  }

  @Override
  public void visit(
      int version,
      int access,
      String className,
      String signature,
      String superName,
      String[] interfaces) {
    name = className;
    isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
    super.visit(version, access, className, signature, superName, interfaces);
  }

  @Override
  public void visitSource(String source, String debug) {
    file = source;
    super.visitSource(source, debug);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String descriptor, String signature, String[] exceptions) {
    // Probe calls take over the locking, so the method loses its synchronized flag.
    int unlocked = access & ~Opcodes.ACC_SYNCHRONIZED;
    MethodVisitor code = super.visitMethod(unlocked, method, descriptor, signature, exceptions);
    boolean isSynchronized = unlocked != access;
    return new RewrittenMethod(
        isSynchronized ? new SynchronizedMethod(code, this, access, method) : code, this, method);
  }

  @Override
  public void visitEnd() {
    bridges.forEach(bridge -> bridge.write(cv));
    super.visitEnd();
  }
}
