package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Located;
import glomers.workbench.finding.SourceLocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Go 1.19 and JDK 17 wrote, shortened. */
class ThreadDumpTest {
  private static final String MAIN =
      """
      goroutine 1 [semacquire]:
      sync.runtime_Semacquire(0xc00005a060?)
      \t/usr/lib/go-1.19/src/runtime/sema.go:62 +0x25
      github.com/jepsen-io/maelstrom/demo/go.(*Node).Run(0xc0000a8000)
      \t/home/me/go/pkg/mod/github.com/jepsen-io/maelstrom/demo/go@v0.0.0/node.go:137 +0x5a5
      main.main()
      \t/home/me/node/main.go:92 +0x2bb

      """;

  @Test
  void a_main_thread_that_waits_for_a_lock_comes_before_a_sleeping_thread() {
    assertThat(
            words(
                """
                SIGQUIT: quit

                goroutine 1 [sync.Mutex.Lock]:
                sync.(*Mutex).Lock(...)
                \t/usr/local/go/src/sync/mutex.go:46
                main.main()
                \t/home/me/node.go:30 +0x4b

                goroutine 6 [sleep]:
                time.Sleep(0x3b9aca00)
                \t/usr/local/go/src/runtime/time.go:195 +0x125
                main.tick()
                \t/home/me/node.go:44 +0x1d
                """))
        .isEqualTo(
            "is waiting at node.go:30, in Mutex.Lock. Another thread is waiting at node.go:44, in time.Sleep");
  }

  @Test
  void a_handler_in_go_waits_for_an_answer() {
    assertThat(
            words(
                "2026/12/22 01:39:58 Node n0 initialized\n"
                    + "SIGQUIT: quit\n"
                    + "PC=0x4810e1 m=0 sigcode=0\n\n"
                    + MAIN
                    + """
                    goroutine 6 [select, 2 minutes]:
                    github.com/jepsen-io/maelstrom/demo/go.(*Node).SyncRPC(0x4d1b40?, {0x50ced8, 0xc000092000}, {0xc0000924e0, 0x2})
                    \t/home/me/go/pkg/mod/github.com/jepsen-io/maelstrom/demo/go@v0.0.0/node.go:271 +0x17d
                    main.main.func2({{0xc0000180e0, 0x2}, {0xc0000180e2, 0x2}, {0xc00001e150, 0x2b, 0x30}})
                    \t/home/me/node/main.go:65 +0x317
                    created by github.com/jepsen-io/maelstrom/demo/go.(*Node).Run
                    \t/home/me/go/pkg/mod/github.com/jepsen-io/maelstrom/demo/go@v0.0.0/node.go:127 +0x44a
                    """))
        .isEqualTo("is waiting at main.go:65, in Node.SyncRPC");
  }

  @Test
  void a_handler_in_go_waits_for_a_channel_that_nobody_reads() {
    assertThat(
            words(
                "fatal error: all goroutines are asleep - deadlock!\n\n"
                    + MAIN
                    + """
                    goroutine 18 [chan send]:
                    main.main.func2({{0xc0000a6330, 0x2}, {0xc0000a6332, 0x2}})
                    \t/home/me/node/main.go:63 +0xe8
                    """))
        .isEqualTo("is waiting at main.go:63 (chan send)");
  }

  /** The main thread has the number 1 on JDK 17, and 3 on JDK 25. */
  @ParameterizedTest
  @CsvSource({"1", "3"})
  void in_java_the_call_is_named_too(String main) {
    assertThat(
            words(
                """
                2026-12-22 01:41:54
                Full thread dump OpenJDK 64-Bit Server VM (17.0.15+6-Debian-1deb12u1 mixed mode, sharing):

                "main" #1 prio=5 os_prio=0 cpu=81.71ms nid=0x52aa runnable  [0x00007f7b411fe000]
                   java.lang.Thread.State: RUNNABLE
                \tat java.io.FileInputStream.readBytes(java.base@17.0.15/Native Method)
                \tat java.io.BufferedInputStream.read(java.base@17.0.15/BufferedInputStream.java:263)
                \tat Node.main(Node.java:6)

                "handler" #12 prio=5 os_prio=0 cpu=4.92ms nid=0x52bf waiting on condition  [0x00007f7b148fd000]
                   java.lang.Thread.State: WAITING (parking)
                \tat jdk.internal.misc.Unsafe.park(java.base@17.0.15/Native Method)
                \t- parking to wait for  <0x000000069ec55a80> (a java.util.concurrent.CompletableFuture$Signaller)
                \tat java.util.concurrent.CompletableFuture.join(java.base@17.0.15/CompletableFuture.java:2117)
                \tat Node.handle(Node.java:3)
                \tat Node.lambda$main$0(Node.java:5)
                """
                    .replace("#1 ", "#" + main + " ")))
        .isEqualTo(
            "is still reading its STDIN. Another thread is waiting at Node.java:3, in CompletableFuture.join");
  }

  @Test
  void a_thread_that_runs_does_not_wait() {
    assertThat(
            words(
                """
                SIGQUIT: quit

                goroutine 18 [running]:
                main.main.func1()
                \t/home/me/node/main.go:17 +0x1
                """))
        .isEqualTo("is running at main.go:17");
    assertThat(
            words(
                """
                Full thread dump OpenJDK 64-Bit Server VM:

                "main" #1 prio=5 os_prio=0 cpu=81.71ms nid=0x52aa runnable  [0x00007f7b411fe000]
                   java.lang.Thread.State: RUNNABLE
                \tat java.io.BufferedInputStream.read(java.base@17.0.15/BufferedInputStream.java:263)
                \tat Node.main(Node.java:6)
                """))
        .isEqualTo("is running at Node.java:6, in BufferedInputStream.read");
  }

  @Test
  void a_busy_thread_is_named_before_one_that_waits_with_all_that_may_have_the_loop() {
    String dump =
        """
        SIGQUIT: quit

        goroutine 1 [%s]:
        %smain.near(...)
        \t/home/me/node/main.go:17
        main.link(...)
        \t/home/me/node/main.go:27
        main.main()
        \t/home/me/node/main.go:58 +0x6e8 fp=0xc0000b1f80 sp=0xc0000b1df8 pc=0x4bdae8

        goroutine 6 [chan receive]:
        main.tick()
        \t/home/me/node/main.go:35 +0x6c
        """;
    String where = "is running at main.go:17, called from main.go:27, called from main.go:58";
    assertThat(words(dump.formatted("running", ""))).isEqualTo(where);
    String preempted =
        """
        runtime.asyncPreempt2()
        \t/usr/lib/go-1.19/src/runtime/preempt.go:308 +0x3f
        runtime.asyncPreempt()
        \t/usr/lib/go-1.19/src/runtime/preempt_amd64.s:50 +0xdb
        """;
    assertThat(words(dump.formatted("runnable", preempted))).isEqualTo(where);
  }

  private static final String TICKER =
      """
      SIGQUIT: quit

      goroutine 6 [chan receive]:
      runtime.chanrecv2(0xc000076060?, 0x1?)
      \t/usr/lib/go-1.19/src/runtime/chan.go:447 +0x18
      main.tick()
      \t/home/me/node/main.go:35 +0x6c

      """;

  private static String locks(int goroutine, int line) {
    return """
    goroutine %s [semacquire]:
    sync.(*Mutex).Lock(...)
    \t/usr/lib/go-1.19/src/sync/mutex.go:90
    main.handle()
    \t/home/me/node/main.go:%s +0x6c

    """
        .formatted(goroutine, line);
  }

  @Test
  void a_thread_that_waits_for_a_lock_is_named_first_and_then_those_that_may_hold_it() {
    String reads = locks(10, 46) + locks(11, 52);
    String waits =
        """
        goroutine 9 [chan receive]:
        main.handle()
        \t/home/me/node/main.go:41 +0x6c

        """;
    assertThat(words(TICKER + reads + waits))
        .isEqualTo(
            "is waiting at main.go:46, in Mutex.Lock. Another thread is waiting at main.go:35 (chan"
                + " receive). Another thread is waiting at main.go:41 (chan receive)");
    assertThat(words(TICKER + locks(9, 28) + reads))
        .as("it has the lock itself")
        .startsWith("is waiting at main.go:28, in Mutex.Lock. Another thread ");
    assertThat(words("SIGQUIT: quit\n\n" + reads))
        .isEqualTo(
            "is waiting at main.go:46, in Mutex.Lock. Another thread is waiting at main.go:52, in"
                + " Mutex.Lock");
  }

  @Test
  void a_thread_that_reads_input_waits_for_nothing_else() {
    assertThat(
            words(
                """
                SIGQUIT: quit

                goroutine 1 [IO wait]:
                os.(*File).Read(0xc000012018, {0xc0000c8000?, 0x7f3b2c0?, 0x200?})
                \t/usr/lib/go-1.19/src/os/file.go:119 +0x5e
                encoding/json.(*Decoder).Decode(0xc0000b4000, {0x4c1b40, 0xc0000a0000})
                \t/usr/lib/go-1.19/src/encoding/json/stream.go:63 +0x78
                main.main()
                \t/home/me/node/main.go:64 +0x9a
                """))
        .isEmpty();
  }

  @Test
  void the_trace_of_a_panic_is_no_dump() {
    assertThat(
            words(
                """
                panic: assignment to entry in nil map

                goroutine 7 [running]:
                main.main.func2({{0xc0000a6330, 0x2}, {0xc0000a6332, 0x2}})
                \t/home/me/node/main.go:63 +0xe8
                """))
        .isEmpty();
  }

  private static String words(String dump) {
    Located words = ThreadDump.words(new Stderr(dump.lines().toList())).orElse(Located.EMPTY);
    assertThat(words.locations()).isEqualTo(SourceLocation.findIn(words.text()));
    return words.text();
  }

  @Test
  void a_virtual_thread_in_the_format_of_jcmd_has_its_line() {
    assertThat(
            words(
                """
                Full thread dump OpenJDK 64-Bit Server VM (25.0.3+9-LTS mixed mode, sharing):

                #24 "" virtual WAITING 2027-01-08T21:50:00.123Z
                    at java.base/java.lang.VirtualThread.park(VirtualThread.java:738)
                    at java.base/java.util.concurrent.CountDownLatch.await(CountDownLatch.java:230)
                    at BroadcastNode.lambda$broadcast$0(BroadcastNode.java:29)
                    at java.base/java.lang.VirtualThread.run(VirtualThread.java:456)
                """))
        .contains("is waiting at BroadcastNode.java:29, in CountDownLatch.await");
  }
}
