package glomers.workbench.threads.interleaving;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.threads.races.RacingProgram;
import glomers.workbench.threads.races.Sharing;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an explanation says beside the lines that ran. */
class ExplanationsTest {
  @TempDir private Path directory;

  @Test
  void a_thread_that_waits_for_a_lock_is_shown() throws Exception {
    String store =
        """
        private volatile Queue<Long> store;
          private Queue<Long> store() {
            if (store == null) {
              synchronized (this) {
                store = new ConcurrentLinkedQueue<>();
              }
            }
            return store;
          }
        """;
    assertThat(explain(store, "store().add(value);", "return List.copyOf(store());"))
        .contains("synchronized (this) {  // waits for the lock");
  }

  @Test
  void a_change_of_what_was_replaced_names_the_step() throws Exception {
    String swap =
        """
        private volatile Queue<Long> buffer = new ConcurrentLinkedQueue<>();
          private final Queue<Long> values = new ConcurrentLinkedQueue<>();
          private void flush() {
            Queue<Long> full = buffer;
            buffer = new ConcurrentLinkedQueue<>();
            values.addAll(full);
          }
        """;
    assertThat(
            explain(
                swap,
                """
                if (value == 1128) {
                flush();
                values.add(value);
                } else {
                buffer.add(value);
                }\
                """,
                "flush(); return List.copyOf(values);"))
        .containsPattern(
            "buffer.add\\(value\\);  // changes the old `buffer`, which step \\d replaced");
  }

  @Test
  void a_getter_is_shown_where_it_is_called() throws Exception {
    String version =
        """
        private volatile List<Long> values = List.of();
          private List<Long> values() {
            return values;
          }
        """;
    assertThat(
            explain(
                version,
                "List<Long> next = new ArrayList<>(values());\nnext.add(value);\nvalues = next;",
                "return values;"))
        .contains("List<Long> next = new ArrayList<>(values());  // values: []")
        .doesNotContain("return values;");
  }

  @Test
  void an_object_seen_before_its_fields_are_set_is_explained() throws Exception {
    String store =
        """
        private static final class Store { Queue<Long> queue; Store() { queue = new ConcurrentLinkedQueue<>(); } }
          private Store store;
          private Store store() {
            if (store == null) { synchronized (this) { if (store == null) { store = new Store(); } } }
            return store;
          }
        """;
    assertThat(explain(store, "store().queue.add(value);", "return List.copyOf(store().queue);"))
        .contains(
            "`store` isn't volatile, so a thread may see the new object before its fields are set");
  }

  @Test
  void an_exception_has_its_line_and_names_the_program_s_own_calls() throws Exception {
    String inbox =
        "private final Queue<Long> inbox = new ConcurrentLinkedQueue<>();"
            + " private final Set<Long> values = ConcurrentHashMap.newKeySet();";
    assertThat(
            explain(
                inbox,
                """
                inbox.add(value);
                while (!inbox.isEmpty()) {
                long next = inbox.poll();
                values.add(next);
                }\
                """,
                "return List.copyOf(values);"))
        .contains("fails at Mine.java:23: java.lang.NullPointerException: ")
        .contains("because the return value of \"java.util.Queue.poll()\" is null");
  }

  @Test
  void the_table_ends_with_the_line_that_throws() throws Exception {
    String fields = "private volatile int size; private volatile List<Long> values = List.of();";
    assertThat(
            explain(
                fields,
                "size = 1;\nvalues = List.of(value);",
                """
                List<Long> all = new ArrayList<>();
                List<Long> now = values;
                int end = size;
                if (end > 0) {
                all.add(now.get(0));
                }
                return all;\
                """))
        .endsWith("all.add(now.get(0));  // throws the exception");
  }

  @Test
  void a_lock_that_is_kept_is_shown_with_the_lines_that_ran() throws Exception {
    String lock =
        "private final Lock lock = new ReentrantLock(); private final Set<Long> values = new"
            + " HashSet<>();";
    assertThat(
            explain(
                lock,
                "lock.lock();\nvalues.add(value);\nlock.unlock();",
                """
                lock.lock();
                if (values.isEmpty()) { return List.of(); }
                List<Long> copy = List.copyOf(values);
                lock.unlock();
                return copy;\
                """))
        .contains("without releasing the lock taken")
        .contains("if (values.isEmpty()) { return List.of(); }  // isEmpty: true");
  }

  private String explain(String state, String broadcast, String read) throws Exception {
    RacingProgram program = new RacingProgram(state, broadcast, read, "");
    Interleaving found =
        Interleavings.find(program.rewritten(directory), Sharing.CLIENTS).found().orElseThrow();
    return found.failure().text() + "\n" + String.join("\n", found.table()).strip();
  }
}
