package glomers.dist;

import glomers.dist.Markdown.Section;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Generates the HTML manual for the packaged workbook: a web page for each Markdown page, and one
 * for each file that those pages link to. Single-use.
 */
public final class Manual {
  private static final List<Path> ASSETS =
      List.of(
          Path.of("workbench/explain/src/main/resources/glomers/workbench/page/shared/base.css"),
          Path.of("workbench/explain/src/main/resources/glomers/workbench/page/shared/page.css"),
          Path.of("workbench/dist/manual.css"),
          Path.of("workbench/dist/manual.js"));
  private static final Path OVERVIEW = Path.of("README.md");
  private static final Path CONTENTS = Path.of("docs/README.md");
  private static final Path GLOSSARY = Path.of("docs/reference/glossary.md");
  private static final Path REFERENCE = Path.of("docs/reference");
  private static final int TERM_LEVEL = 3; // the heading level of a term in the glossary
  private static final Path PICTURES = Path.of("docs/pictures");

  private final Path home;
  private final Path target;
  private final Map<Path, String> pages = new LinkedHashMap<>();
  private final Map<String, String> definitions = new HashMap<>(); // keyed by the term's URL
  private final Deque<Path> pendingFiles = new ArrayDeque<>(); // these files still need a web page
  private final Set<Path> linkedFiles = new HashSet<>(); // ensures that a file is queued once

  private Manual(Path home, Path target) {
    this.home = home;
    this.target = target;
  }

  /**
   * Writes the manual.
   *
   * @param args the workbook's root directory, the output directory, and then the resource names of
   *     the JavaScript libraries to bundle
   */
  public static void main(String[] args) throws IOException {
    Manual manual = new Manual(Path.of(args[0]), Path.of(args[1]));
    manual.writeLibraries(List.of(args).subList(2, args.length));
    manual.write();
  }

  private void writeLibraries(List<String> resources) throws IOException {
    StringBuilder bundle = new StringBuilder();
    for (String resource : resources) {
      try (InputStream in = Objects.requireNonNull(Manual.class.getResourceAsStream(resource))) {
        bundle.append(new String(in.readAllBytes(), StandardCharsets.UTF_8)).append('\n');
      }
    }
    write("libraries.js", bundle.toString());
  }

  private void write() throws IOException {
    for (Path file : ASSETS) {
      write(file.getFileName().toString(), read(file));
    }
    for (Path picture : list(PICTURES)) {
      write(manualPath(picture), Files.readAllBytes(home.resolve(picture)));
    }
    pages.put(OVERVIEW, "index.html");
    pages.put(CONTENTS, "contents.html");
    pages.put(Path.of("CONTRIBUTING.md"), "contributing.html");
    addPages(Path.of("docs"));
    addPages(REFERENCE);
    Markdown contents = markdown(CONTENTS);
    for (Section term : markdown(GLOSSARY).sections()) {
      if (term.level() == TERM_LEVEL) {
        definitions.put(pages.get(GLOSSARY) + term.target(), term.text().strip());
      }
    }
    List<Map<String, String>> searchIndex = new ArrayList<>();
    for (Map.Entry<Path, String> page : pages.entrySet()) {
      Markdown text = markdown(page.getKey());
      write(page.getValue(), WebPage.of(page.getValue(), text, contents));
      for (Section section : text.sections()) {
        searchIndex.add(
            new TreeMap<>( // sorted keys keep the build reproducible
                Map.of(
                    "page", text.title(),
                    "title", section.title(),
                    "link", page.getValue() + section.target(),
                    "text", section.text())));
      }
    }
    write(
        "search.js",
        "window.sections = " + JsonMapper.shared().writeValueAsString(searchIndex) + ";\n");
    while (!pendingFiles.isEmpty()) {
      Path file = pendingFiles.remove();
      write(manualPath(file), WebPage.of(manualPath(file), filePage(file), contents));
    }
  }

  /**
   * Names a directory's pages. A name omits the chapter's number, so bookmarks survive a new order.
   */
  private void addPages(Path directory) throws IOException {
    for (Path file : list(directory)) {
      String name = file.getFileName().toString();
      if (name.endsWith(".md")) {
        pages.putIfAbsent(file, name.replaceFirst("^\\d+-", "").replace(".md", ".html"));
      }
    }
  }

  private Markdown markdown(Path page) throws IOException {
    Path directory = page.getParent() == null ? Path.of("") : page.getParent();
    return new Markdown(
        read(page), link -> manualPath(directory.resolve(link).normalize()), definitions);
  }

  /** Returns a file's path in the manual. If the file still needs a web page, also queues it. */
  private String manualPath(Path file) {
    if (pages.containsKey(file)) {
      return pages.get(file);
    }
    if (file.startsWith(PICTURES)) {
      return "pictures/" + file.getFileName();
    }
    if (linkedFiles.add(file)) {
      pendingFiles.add(file);
    }
    return "files/" + file + ".html";
  }

  /** Returns a page that shows a file's contents, or lists the files in a directory. */
  private Markdown filePage(Path file) throws IOException {
    StringBuilder text = new StringBuilder("# " + file + "\n\n");
    if (Files.isDirectory(home.resolve(file))) {
      for (Path child : list(file)) {
        text.append("- [%s](%s)\n".formatted(child.getFileName(), child));
      }
    } else {
      String kind = file.toString().replaceAll(".*[./]", "");
      text.append("~~~~~~" + kind + "\n").append(read(file)).append("\n~~~~~~\n");
    }
    return new Markdown(
        text.toString(),
        link -> WebPage.root(manualPath(file)) + manualPath(Path.of(link)),
        Map.of());
  }

  private String read(Path file) throws IOException {
    return Files.readString(home.resolve(file));
  }

  private List<Path> list(Path directory) throws IOException {
    try (Stream<Path> children = Files.list(home.resolve(directory))) {
      return children.map(home::relativize).sorted().toList();
    }
  }

  private void write(String name, String text) throws IOException {
    write(name, text.getBytes(StandardCharsets.UTF_8));
  }

  private void write(String name, byte[] bytes) throws IOException {
    Path file = target.resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }
}
