package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LastWordsTest {
  @TempDir Path directory;

  @Test
  void the_last_five_lines_are_described() throws IOException {
    Path log = Files.writeString(directory.resolve("log"), "1\n2\n3\n4\n5\n6\n");
    assertThat(describe(log)).isEqualTo("From its STDERR:\n  2\n  3\n  4\n  5\n  6");
  }

  /** The usual forms of a crash, as the languages print them, and what is quoted of each. */
  static Stream<Arguments> crashes() {
    return Stream.of(
        crash(
            "Go",
            """
            panic: assignment to entry in nil map

            goroutine 1 [running]:
            main.(*node).store(0xc000012345, {0xc0000b2000, 0x5})
            \t/home/me/broadcast/main.go:31 +0x1d
            main.handle(...)
            \t/home/me/broadcast/main.go:52
            main.main()
            \t/home/me/broadcast/main.go:80 +0x9a
            created by main.main in goroutine 1
            \t/home/me/broadcast/main.go:12 +0x1
            exit status 2
            """,
            "panic: assignment to entry in nil map",
            "/home/me/broadcast/main.go:31 +0x1d",
            "exit status 2"),
        crash(
            "Go, with the stacks of many goroutines",
            "fatal error: concurrent map writes\n"
                + """

                goroutine 18 [sync.Mutex.Lock, 2 minutes]:
                sync.(*Mutex).Lock(0xc0000140a8)
                \t/usr/local/go/src/runtime/sema.go:77 +0x25
                main.read({{0x0, 0x0}, 0x1})
                \t/home/me/main.go:44 +0x1d
                """
                    .repeat(1000),
            "fatal error: concurrent map writes",
            "/home/me/main.go:44 +0x1d"),
        crash(
            "Rust",
            """

            thread 'main' (18988) panicked at src/main.rs:2:32:
            assertion `left == right` failed: values differ
              left: 5
             right: 4
            stack backtrace:
               0: __rustc::rust_begin_unwind
                         at /rustc/59807616e1fa2540724/library/std/src/panicking.rs:689:5
               1: core::panicking::panic_fmt
                         at /rustc/59807616e1fa2540724/library/core/src/panicking.rs:80:14
               2: node::store
               3: node::main
            note: Some details are omitted, run with `RUST_BACKTRACE=full` for a verbose backtrace.
            """,
            "thread 'main' (18988) panicked at src/main.rs:2:32:",
            "assertion `left == right` failed: values differ",
            "  left: 5",
            " right: 4",
            "note: Some details are omitted, run with `RUST_BACKTRACE=full` for a verbose"
                + " backtrace."),
        crash(
            "JavaScript",
            """
            node.js:25
                value.push(1);
                ^

            ReferenceError: value is not defined
                at Array.map (<anonymous>)
                at handle (node.js:25:5)
                at Interface.emit (node:events:524:28)

            Node.js v20.20.2
            """,
            "    value.push(1);",
            "    ^",
            "ReferenceError: value is not defined",
            "at handle (node.js:25:5)",
            "Node.js v20.20.2"),
        crash(
            "JavaScript, with the fields of the error",
            """
            node:events:502
                  throw er; // Unhandled 'error' event
                  ^

            Error: connect ECONNREFUSED 127.0.0.1:1
                at TCPConnectWrap.afterConnect [as oncomplete] (node:net:1611:16)
            Emitted 'error' event on Socket instance at:
                at emitErrorNT (node:internal/streams/destroy:169:8)
                at process.processTicksAndRejections (node:internal/process/task_queues:82:21) {
              errno: -111,
              code: 'ECONNREFUSED',
              syscall: 'connect',
              address: '127.0.0.1',
              port: 1
            }

            Node.js v20.20.2
            """,
            "Error: connect ECONNREFUSED 127.0.0.1:1",
            "Emitted 'error' event on Socket instance at:",
            "  errno: -111,",
            "  code: 'ECONNREFUSED',",
            "  syscall: 'connect',",
            "..."),
        crash(
            "Java",
            """
            Exception in thread "main" java.lang.IllegalStateException: can't store
            \tat java.base/java.util.TreeMap.get(TreeMap.java:279)
            \tat broadcast.Node.store(Node.java:21)
            \tat broadcast.Node.main(Node.java:3)
            Caused by: java.lang.NullPointerException
            \tat java.base/java.util.Objects.requireNonNull(Objects.java:209)
            \tat broadcast.Node.store(Node.java:20)
            \t... 1 more
            """,
            "Exception in thread \"main\" java.lang.IllegalStateException: can't store",
            "at broadcast.Node.store(Node.java:21)",
            "Caused by: java.lang.NullPointerException",
            "at broadcast.Node.store(Node.java:20)"),
        crash(
            "Java, with a long chain of causes",
            """
            Exception in thread "main" java.lang.RuntimeException: can't handle
            \tat Node.main(Node.java:3)
            Caused by: java.lang.RuntimeException: can't store
            \tat Node.handle(Node.java:10)
            Caused by: java.lang.RuntimeException: can't parse
            \tat Node.store(Node.java:20)
            Caused by: java.lang.NullPointerException
            \tat Node.parse(Node.java:30)
            \t... 3 more
            """,
            "Exception in thread \"main\" java.lang.RuntimeException: can't handle",
            "at Node.main(Node.java:3)",
            "...",
            "Caused by: java.lang.NullPointerException",
            "at Node.parse(Node.java:30)"),
        crash(
            "Python",
            """
            Traceback (most recent call last):
              File "node.py", line 4, in <module>
                store(None)
              File "node.py", line 2, in store
                return values[value]
                       ~~~~~~^^^^^^^
            KeyError: None
            """,
            "    store(None)",
            "  File \"node.py\", line 2, in store",
            "    return values[value]",
            "           ~~~~~~^^^^^^^",
            "KeyError: None"),
        crash(
            "Python, in a library, with lines for each message",
            """
            Traceback (most recent call last):
              File "/home/me/node.py", line 31, in reply
                print(json.dumps(message), flush=True)
                      ^^^^^^^^^^^^^^^^^^^
              File "/usr/lib/python3.11/json/__init__.py", line 231, in dumps
                return _default_encoder.encode(obj)
                       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^
            TypeError: Object of type set is not JSON serializable
            2026/12/22 01:54:08 Received {c0 n0 {"type":"read"}}
            2026/12/22 01:54:08 Sent {"src":"n0","dest":"c0"}
            """,
            "Traceback (most recent call last):",
            "  File \"/home/me/node.py\", line 31, in reply",
            "    print(json.dumps(message), flush=True)",
            "          ^^^^^^^^^^^^^^^^^^^",
            "TypeError: Object of type set is not JSON serializable"),
        crash(
            "Ruby",
            """
            node.rb:9:in `store': undefined method `push' for nil (NoMethodError)
            \tfrom node.rb:20:in `handle'
            \tfrom node.rb:31:in `<main>'
            """,
            "node.rb:9:in `store': undefined method `push' for nil (NoMethodError)",
            "from node.rb:20:in `handle'"),
        crash(
            "Elixir",
            """
            ** (RuntimeError) no such value
                (broadcast 0.1.0) lib/node.ex:12: Node.store/1
                (elixir 1.16.0) lib/enum.ex:987: Enum.\"-each/2-lists^foreach/1-0-\"/2
            """,
            "** (RuntimeError) no such value",
            "(broadcast 0.1.0) lib/node.ex:12: Node.store/1"));
  }

  private static Arguments crash(String language, String log, String... quoted) {
    return Arguments.of(language, log, List.of(quoted));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("crashes")
  void a_crash_is_quoted_with_its_reason_and_its_place(
      String language, String log, List<String> quoted) throws IOException {
    assertThat(describe(Files.writeString(directory.resolve("log"), log)))
        .isEqualTo("From its STDERR:\n  " + String.join("\n  ", quoted));
  }

  @Test
  void a_log_of_routine_lines_is_not_said_to_be_empty() throws IOException {
    assertThat(describe(Files.writeString(directory.resolve("log"), "Received {}\n"))).isEmpty();
  }

  @Test
  void an_empty_log_is_said_to_be_empty() throws IOException {
    Path log = Files.createFile(directory.resolve("log"));
    assertThat(describe(log)).isEqualTo("It wrote nothing to STDERR.");
  }

  @Test
  void only_the_end_of_a_log_larger_than_the_memory_is_read() throws IOException {
    Path log = directory.resolve("log");
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.setLength(40L << 30); // a sparse file takes no disk space
      file.seek(file.length());
      file.write("\nthe reason\n".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(describe(log)).endsWith("\n  the reason").hasSizeLessThan(2000);
  }

  @Test
  void long_lines_are_truncated_and_control_characters_and_malformed_text_are_escaped()
      throws IOException {
    Path log = directory.resolve("log");
    byte[] broken = {(byte) 0xFF, 0x1b, '[', '2', 'J', '\r', 'x', '\n'};
    Files.write(log, broken);
    assertThat(describe(log)).endsWith("\n  \ufffd\\x1b[2J\n  x");
    Files.writeString(log, "y".repeat(5000));
    assertThat(describe(log)).endsWith("y...").hasSizeLessThan(400);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          node.js | Error: ENOENT: no such file or directory, open 'config.json'          | __dirname
          node.ts | Error: ENOENT: no such file or directory, scandir 'data'              | __dirname
          node.js | Error: ENOENT: no such file or directory, open '/data/config.json'    |
          node.js | Error: Cannot find module '/tmp/main.js'                              | __dirname
          node.js | Error: Cannot find module './values'                                  |
          node.py | FileNotFoundError: [Errno 2] No such file or directory: 'config.json' | __file__
          node.py | FileNotFoundError: [Errno 2] No such file or directory: '/data'       |
          node.rb | a.rb:1:in 'read': No such file or directory @ rb_sysopen - config.json (Errno::ENOENT) | __dir__
          node.go | 2026/12/22 11:00:00 open config.json: no such file or directory       | os.Executable()
          node.go | panic: open /data/config.json: no such file or directory              |
          run.sh  | Error: Unable to access jarfile target/node.jar                       | dirname
          run.sh  | Error: Unable to access jarfile /nowhere/node.jar                     |
          node.py | python3: can't open file '/tmp/node.py': [Errno 2] No such file or directory | __file__
          node    | java.nio.file.NoSuchFileException: config.json                        | dirname
          run.sh  | /home/me/run.sh: line 2: ./node: No such file or directory            | dirname
          node.py | /home/me/run.sh: line 2: ./node: No such file or directory            | $0
          run.sh  | /home/me/run.sh: line 2: TMP/node: No such file or directory          | dirname
          run.sh  | /home/me/run.sh: line 2: /opt/node: No such file or directory         |
          run.sh  | /home/me/run.sh: line 2: cd: bin: No such file or directory           | dirname
          run.sh  | /home/me/run.sh: 2: exec: bin/node: not found                         | dirname
          run.sh  | /home/me/run.sh: 2: python4: not found                                |
          run.sh  | /home/me/run.sh: 2: cd: can't cd to bin                               | dirname
          """)
  void a_relative_path_that_leads_nowhere_is_explained(String name, String line, String advice)
      throws Exception {
    String error = line.replace("TMP", System.getProperty("java.io.tmpdir"));
    Path program = directory.resolve(name);
    String words = LastWords.of(program, Stderr.of(List.of(error)));
    if (advice == null) {
      assertThat(words).doesNotContain("temporary directory").contains(error);
    } else {
      assertThat(words).contains("Nodes start in the temporary directory, as in Maelstrom", advice);
    }
  }

  /** What programs with Maelstrom's library for Go log when they end. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "type":"topology","msg_id":1       | It has no handler for "topology". Maelstrom's Go library treats that as fatal.
          "message":1                        | It got a message whose body has no type. Maelstrom's Go library treats that as fatal.
          "type":"gossip_ok","in_reply_to":0 | It got a "gossip_ok" that matches no request. Nodes should reply only to messages that have a msg_id.
          """)
  void a_missing_handler_is_named(String body, String words) throws IOException {
    String line =
        "2026/12/22 01:54:08 No handler for {\"src\":\"c1\",\"dest\":\"n0\",\"body\":{"
            + body
            + "}}";
    assertThat(describe(Files.writeString(directory.resolve("log"), line))).startsWith(words);
  }

  /** In the scripts, ~ ends a line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ' #!/bin/bash~exit 1'           | #! must be the first two characters of the file.
          '~#!/bin/bash~exit 1'           | #! must be the first two characters of the file.
          '# My node~#!/bin/bash~exit 1'  | #! must be the first two characters of the file.
          '# My node~#!!! retry~print(1)' | For Python, write #!/usr/bin/env python3.
          'print(1)'                      | For Python, write #!/usr/bin/env python3.
          'text = \"""~#!/bin/sh~\"""'    | For Python, write #!/usr/bin/env python3.
          """)
  void a_script_that_a_shell_ran_is_told_where_to_name_its_interpreter_or_how(
      String script, String advice) throws IOException {
    Files.writeString(directory.resolve("program"), script.replace('~', '\n'));
    assertThat(describe(Files.createFile(directory.resolve("log"))))
        .isEqualTo(
            "Its first line does not begin with #!, so it was run as a shell script. "
                + advice
                + " It wrote nothing to STDERR.");
  }

  private String describe(Path log) {
    return LastWords.of(directory.resolve("program"), Stderr.end(log));
  }
}
