package glomers.common.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LockCheckTest {
  private final Program program = new Program();

  private static final class Program {
    static final List<Long> CONSTANT = new ArrayList<>();
    final List<Long> list = new ArrayList<>();
    final Map<Long, Long> map = new HashMap<>();
    final Set<Long> threadSafe = ConcurrentHashMap.newKeySet();
    final Object lock = new Object();
    final Map<String, Set<Long>> byPeer = new HashMap<>(Map.of("n1", threadSafe));
    final Map<String, Set<Long>> outbox = new HashMap<>(Map.of("n1", new HashSet<>()));
    List<Long> pending = new ArrayList<>();
  }

  private static final class WithExplicitLock {
    final Lock lock = new ReentrantLock();
    final List<Long> list = new ArrayList<>();
  }

  @BeforeEach
  void install() throws Exception {
    LockCheck.install(program);
  }

  @Test
  void a_call_without_a_lock_fails_and_names_the_field() {
    assertThatThrownBy(() -> program.list.add(7L))
        .hasMessage("no single lock guards all uses of list");
  }

  @Test
  void two_calls_with_different_locks_fail() {
    synchronized (program.lock) {
      program.list.add(7L);
    }
    synchronized (program) {
      assertThatThrownBy(program.list::size).isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void each_collection_may_have_its_own_lock_and_may_be_that_lock() {
    synchronized (program.list) {
      program.list.add(7L);
      assertThat(program.list.get(0)).isEqualTo(7);
    }
    synchronized (program.getClass()) {
      program.map.put(7L, 8L);
      assertThat(program.map.size()).isOne();
    }
  }

  @Test
  void a_collection_that_never_changes_needs_no_lock() {
    assertThat(program.map.isEmpty()).isTrue();
    assertThat(Program.CONSTANT).isEmpty();
  }

  @Test
  void a_thread_safe_collection_needs_no_lock() {
    program.threadSafe.add(7L);
    assertThat(program.threadSafe.size()).isOne();
  }

  @Test
  void a_program_with_an_explicit_lock_is_not_accused() throws Exception {
    WithExplicitLock other = new WithExplicitLock();
    LockCheck.install(other);
    other.lock.lock();
    try {
      other.list.add(7L);
      assertThat(other.list.size()).isOne();
    } finally {
      other.lock.unlock();
    }
  }

  @Test
  void the_program_gets_the_collections_own_exception() {
    synchronized (program) {
      assertThatThrownBy(() -> program.list.get(0)).isInstanceOf(IndexOutOfBoundsException.class);
    }
  }

  @Test
  void a_collection_that_is_empty_again_still_needs_its_lock() {
    synchronized (program) {
      program.list.add(7L);
      program.list.clear();
    }
    assertThatThrownBy(program.list::size).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> program.list.get(0)).isInstanceOf(AssertionError.class);
  }

  @Test
  void a_change_inside_an_element_is_not_a_change_of_its_map() {
    program.byPeer.get("n1").add(7L);
    assertThat(program.byPeer.get("n1")).containsExactly(7L);
    assertThatThrownBy(() -> program.byPeer.put("n1", Set.of())).isInstanceOf(AssertionError.class);
  }

  @Test
  void a_collection_that_was_swapped_out_needs_no_lock() {
    List<Long> batch;
    synchronized (program) {
      program.pending.add(7L);
      batch = program.pending;
      program.pending = new ArrayList<>();
    }
    assertThat(batch.size()).isOne();
  }

  @Test
  void a_plain_collection_inside_a_map_needs_a_lock() {
    synchronized (program) {
      program.outbox.get("n1").add(7L);
    }
    assertThatThrownBy(() -> program.outbox.get("n1").remove(7L))
        .hasMessageStartingWith("LockCheck requires a lock for each fetch from outbox once");
  }

  @Test
  void a_collection_inside_a_map_may_be_its_own_lock() {
    Set<Long> unacked = program.outbox.get("n1");
    synchronized (unacked) {
      unacked.add(7L);
      assertThat(program.outbox.get("n1").size()).isOne();
    }
  }
}
