package glomers.common.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFileTest {
  @TempDir private Path directory;

  @Test
  void the_next_process_reads_what_was_written() throws Exception {
    DiskFile first = new DiskFile(directory);
    assertThat(first.read()).isEmpty();
    first.add("7");
    first.sync();
    first.add("é");
    first.add("9");
    first.sync();
    first.add("lost");
    assertThat(new DiskFile(directory).read()).isEqualTo("7\né\n9\n");
  }

  @Test
  void a_line_that_a_crash_cut_does_not_count_and_spoils_no_later_one() throws Exception {
    Files.writeString(directory.resolve("records"), "7\n12");
    DiskFile files = new DiskFile(directory);
    assertThat(files.read()).isEqualTo("7\n");
    files.add("3");
    files.sync();
    assertThat(new DiskFile(directory).read()).isEqualTo("7\n3\n");
  }

  @Test
  void what_a_failed_write_left_is_written_over() throws Exception {
    String file = directory.resolve("records").toString();
    DiskFile files = new DiskFile(new FullOnce(file));
    files.add("12");
    assertThatThrownBy(files::sync).isInstanceOf(UncheckedIOException.class);
    files.add("13");
    files.sync();
    assertThat(new DiskFile(directory).read()).isEqualTo("12\n13\n");
  }

  @Test
  void an_interrupted_thread_opens_the_disk_and_stays_interrupted() throws Exception {
    Thread.currentThread().interrupt();
    DiskFile files = new DiskFile(directory);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(files.read()).isEmpty();
  }

  @Test
  void a_directory_that_can_not_be_synced_still_keeps_the_lines() throws Exception {
    directory.toFile().setReadable(false, false); // stops every user but root
    DiskFile files = new DiskFile(directory);
    files.add("7");
    files.sync();
    assertThat(new DiskFile(directory).read()).isEqualTo("7\n");
  }

  @Test
  void a_line_that_a_crash_cut_is_removed_from_the_file(@TempDir Path disk) throws Exception {
    Path file = Files.writeString(disk.resolve("records"), "7\n12");
    new DiskFile(disk).read();
    assertThat(file).content(UTF_8).isEqualTo("7\n");
  }

  /** A file on a disk that has no room for the whole of the first write. */
  private static final class FullOnce extends RandomAccessFile {
    private boolean full = true;

    FullOnce(String name) throws IOException {
      super(name, "rw");
    }

    @Override
    public void write(byte[] bytes) throws IOException {
      write(bytes, 0, full ? 1 : bytes.length);
      if (full) {
        full = false;
        throw new IOException("no space left");
      }
    }
  }
}
