package glomers.workbench.analyze.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.analyze.maelstrom.LogEntries.Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogEntriesTest {
  private static final String HEAD = "2026-01-02 10:00:01,000{GMT}\tWARN\t[main] jepsen.core: ";

  @Test
  void only_the_beginning_of_a_huge_entry_is_kept(@TempDir Path directory) throws Exception {
    String huge = HEAD + "first\n" + ("x".repeat(999) + "\n").repeat(3000);
    Path log = Files.writeString(directory.resolve("jepsen.log"), huge + HEAD + "second\n");
    List<Entry> entries = new ArrayList<>();

    LogEntries.read(log, entries::add);

    List<String> texts = entries.stream().map(Entry::text).filter(it -> !it.isEmpty()).toList();
    assertThat(texts).extracting(text -> text.substring(0, 5)).containsExactly("first", "secon");
    assertThat(texts.get(0).length()).isBetween(1_000_000, 1_100_000);
  }
}
