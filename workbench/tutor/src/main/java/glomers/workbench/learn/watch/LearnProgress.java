package glomers.workbench.learn.watch;

import glomers.workbench.text.WholeFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** How far a learner has come, kept in a file from one day to the next. Not thread-safe. */
final class LearnProgress {
  private static final String SAVES = "saves";
  private static final String BEST = "best";

  private final Path file;
  private final Properties values = new Properties();

  private LearnProgress(Path file) {
    this.file = file;
  }

  /** Reads the file, if it exists. A file that can't be read counts as none. */
  static LearnProgress in(Path directory) {
    LearnProgress progress = new LearnProgress(directory.resolve("progress.properties"));
    try (Reader reader = Files.newBufferedReader(progress.file)) {
      progress.values.load(reader);
    } catch (IOException | IllegalArgumentException e) {
      progress.values.clear();
    }
    return progress;
  }

  /** The number of climbs so far. */
  int saves() {
    return number(SAVES);
  }

  /** The most steps that ever passed. */
  int best() {
    return number(BEST);
  }

  /** How many of these hints were shown. */
  int shown(Hints hints) {
    return number("hints." + hints.topic());
  }

  /** A climb has ended. */
  void climbed(int passed) throws IOException {
    set(SAVES, saves() + 1);
    set(BEST, Math.max(best(), passed));
    write();
  }

  /** A hint was shown. */
  void hinted(Hints hints) throws IOException {
    set("hints." + hints.topic(), shown(hints) + 1);
    write();
  }

  private void write() throws IOException {
    Files.createDirectories(file.getParent());
    WholeFile.write(file, out -> values.store(out, null)); // a save may interrupt it
  }

  private void set(String key, int number) {
    values.setProperty(key, Integer.toString(number));
  }

  private int number(String key) {
    try {
      return Integer.parseInt(values.getProperty(key, "0"));
    } catch (NumberFormatException e) {
      return 0;
    }
  }
}
