package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.common.node.NodeProgram;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoadedProgramTest {
  @TempDir private Path directory;

  @Test
  void there_must_be_exactly_one_program() {
    assertError("class Mine {}", "no class in " + directory + " implements NodeProgram");
    assertError(
        Source.program("", "")
            + Source.program("", "")
                .replaceAll("(?m)^import.*", "")
                .replace("public final class Mine", "class Other"),
        "only one class in "
            + directory
            + " may implement NodeProgram, but several do: Mine, Other");
  }

  @Test
  void it_needs_a_constructor_without_parameters_and_is_named_as_in_the_source() {
    assertError(
        "class Mine { abstract static class Base implements glomers.common.node.NodeProgram {"
            + " public String name() { return null; }"
            + " public void start(glomers.common.node.Node node, java.util.List<String> args) {} }"
            + " static class Program extends Base { Program(int number) {} } }",
        "Mine.Program must have a constructor without parameters");
  }

  @Test
  void a_class_of_the_program_comes_before_one_of_the_same_name_in_the_workbook() throws Exception {
    String text =
        "package glomers.workbench.program;\n"
            + Source.program("", "").replace("Mine", "LoadedProgramTest");
    Files.writeString(directory.resolve("LoadedProgramTest.java"), text);
    Compilation compiled = ProgramCompiler.ofThisJdk().compile(JavaProject.of(directory));
    NodeProgram program = LoadedProgram.load((Compilation.Compiled) compiled).get();
    assertThat(program.getClass().getName()).isEqualTo(LoadedProgramTest.class.getName());
    assertThat(program.getClass()).isNotEqualTo(LoadedProgramTest.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static int count;",
        "static final List<Long> ALL = new ArrayList<>();",
        "static final long[] ALL = new long[2];",
        "static final List<List<Long>> ALL = List.of(new ArrayList<>());",
        "static class Store { static Object last; }",
        "static class Base { int count; } static final Base ONE = new Base() {};",
        "static class Mine2 extends ArrayList<Long> {} static final Mine2 ALL = new Mine2();",
        "record Box(int[] count) {} static final Box BOX = new Box(new int[1]);",
        "static final class Key {} static final Key KEY = new Key();",
        "static final Iterator<String> NEXT = List.of(\"a\").iterator();",
        "static Comparator<Long> of(Long[] seen) { return (Comparator<Long> & java.io.Serializable) (a, b) -> (seen[0] = a).intValue(); } static final Comparator<Long> ORDER = of(new Long[1]).reversed();",
        "static class By implements Comparator<Long>, java.io.Serializable { int count; public int compare(Long a, Long b) { return count++; } Object writeReplace() { return \"\"; } } static final Comparator<Long> ORDER = new By().reversed();",
        "static final Runnable CLEAR = new ArrayList<>()::clear;",
        "static final Comparator<Long> ORDER = Comparator.<Long, Boolean>comparing(new HashSet<>()::add).reversed();"
      })
  void if_a_static_field_can_change_each_node_has_its_own_classes(String field) throws Exception {
    assertThat(shareTheirClass(field)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static final int LIMIT = 5;",
        "static final java.time.Duration RETRY = java.time.Duration.ofMillis(300);",
        "static final Map<String, List<Integer>> TREE = Map.of(\"n0\", List.of(1, 2));",
        "static final Object LOCK = new Object();",
        "enum Mode { FLOOD, ORIGIN } static final Mode MODE = Mode.FLOOD;",
        "enum Mode { ON(\"on\"); final String word; Mode(String word) { this.word = word; } }",
        "enum Mode { ON } int of(Mode mode) { switch (mode) { case ON: return 1; default: return 0; } }",
        "static final java.util.function.LongPredicate IS_EVEN = value -> value % 2 == 0;",
        "static final Comparator<String> ORDER = Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder());",
        "static final Comparator<String> ORDER = Comparator.nullsLast(String.CASE_INSENSITIVE_ORDER);",
        "private record Entry(long value) {} static final Entry FIRST = new Entry(1);"
      })
  void constants_are_shared_so_that_the_code_is_compiled_to_machine_code_once(String field)
      throws Exception {
    assertThat(shareTheirClass(field)).isTrue();
  }

  /** A search makes so many nodes that their classes would not fit into the JVM. */
  @Test
  void the_classes_of_a_node_are_freed_although_it_has_copied_a_message() throws Exception {
    String members =
        """
        static int count;
        record Gossip(List<Long> values) implements glomers.common.protocol.Body {}
        public Mine() {
          glomers.common.protocol.RecordMapper.copy(
              glomers.common.protocol.Message.send("n0", "n1", new Gossip(List.of(7L))));
        }
        """;
    LoadedProgram program = Source.load(directory, Source.program("", members));
    List<WeakReference<Class<?>>> classes =
        Stream.generate(() -> new WeakReference<Class<?>>(program.get().getClass()))
            .limit(20)
            .toList();
    LongSupplier freed = () -> classes.stream().filter(type -> type.get() == null).count();
    for (int i = 0; i < 20 && freed.getAsLong() <= 10; i++) {
      System.gc(); // the JVM may skip a collection
    }
    // The JVM's own caches may keep a few of them.
    assertThat(freed.getAsLong()).isGreaterThan(10);
  }

  private boolean shareTheirClass(String members) throws Exception {
    Supplier<NodeProgram> program = Source.load(directory, Source.program("", members));
    NodeProgram one = program.get();
    NodeProgram other = program.get();
    assertThat(one).isNotSameAs(other);
    return one.getClass() == other.getClass();
  }

  private void assertError(String text, String message) {
    assertThatThrownBy(() -> Source.load(directory, text))
        .isInstanceOf(ProgramException.class)
        .hasMessage(message);
  }
}
