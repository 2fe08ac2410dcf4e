package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import org.junit.jupiter.api.Test;

/** What the detectors of Go and Clang report. */
class RaceReportTest {
  @Test
  void the_report_of_go_names_both_lines_of_the_program() {
    assertThat(
            race(
                """
                2026/12/22 01:41:24 Node n0 initialized
                ==================
                WARNING: DATA RACE
                Write at 0x00c00007e1b0 by goroutine 12:
                  runtime.mapassign_fast64()
                      /usr/lib/go-1.19/src/runtime/map_fast64.go:93 +0x0
                  main.(*server).add()
                      /home/me/node/main.go:22 +0x184
                  github.com/jepsen-io/maelstrom/demo/go.(*Node).handleMessage()
                      /home/me/maelstrom/demo/go/node.go:151 +0x112

                Previous read at 0x00c00007e1b0 by goroutine 17:
                  main.main.func4()
                      /home/me/node/main.go:79 +0xc4

                Goroutine 12 (running) created at:
                  main.main()
                      /home/me/node/main.go:85 +0x5c4
                ==================
                """))
        .contains("a write at main.go:22, and a read at main.go:79.");
  }

  @Test
  void so_does_that_of_thread_sanitizer() {
    assertThat(
            race(
                """
                ==================
                WARNING: ThreadSanitizer: data race (pid=4711)
                  Write of size 8 at 0x7b0400000800 by thread T2:
                    #0 std::vector<int>::push_back(int const&) /usr/include/c++/12/bits/stl_vector.h:1287 (node+0x4d1a)
                    #1 store(int) /home/me/node.cpp:12:10 (node+0x4b6d)

                  Previous read of size 8 at 0x7b0400000800 by thread T1:
                    #0 read() /home/me/node.cpp:20:3 (node+0x4b00)
                """))
        .contains("a write at node.cpp:12, and a read at node.cpp:20.");
  }

  @Test
  void other_logs_have_none() {
    assertThat(race("WARNING: data races are bad\nWrite at 12:00 by me:\n")).isEmpty();
  }

  private static String race(String log) {
    return RaceReport.in(new Stderr(log.lines().toList()), "n0").map(Finding::message).orElse("");
  }
}
