package glomers.workbench.page;

import glomers.workbench.text.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A page that updates while it is open in a browser. A local page can load scripts but can't read
 * other files, so the data is also written to {@code data.js}. The page detects updates by polling
 * {@code version.js} (see {@code follow.js}). Immutable.
 *
 * @param main the JavaScript module that renders the page
 */
public record LivePage(Path directory, String main) {
  public Path file() {
    return directory.resolve("index.html");
  }

  /** Writes the page and its scripts. Readers never see a partially written file. */
  public void write(String title, Map<String, Object> data) throws IOException {
    Files.createDirectories(directory);
    String json = HtmlPage.json(data);
    WholeFile.write(directory.resolve("data.js"), "glomersData = " + json + ";\n");
    // Use a hash as the version: a stored counter would restart if the directory were deleted.
    String version = "glomersVersion = \"" + Integer.toHexString(json.hashCode()) + "\";\n";
    WholeFile.write(directory.resolve("version.js"), version);
    HtmlPage.write(file(), title, main, data);
  }
}
