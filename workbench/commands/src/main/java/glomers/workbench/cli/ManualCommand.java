package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import glomers.workbench.console.Programs;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import glomers.workbench.console.WebBrowser;
import glomers.workbench.learn.watch.Chapter;
import glomers.workbench.scenario.Challenge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code glomers manual}: locates a page of the manual. In an installed package, it opens the HTML
 * page; in a Git clone, it only prints the path of the Markdown source.
 */
@Command(
    name = "manual",
    description = {
      "Prints the path of a manual page.",
      "In a packaged release, this command also opens the page in your browser."
    },
    customSynopsis = "glomers manual [PAGE]",
    footer = {"  ./glomers manual", "  ./glomers manual 5", "  ./glomers manual glossary"})
final class ManualCommand implements Callable<Integer> {

  @Parameters(
      arity = "0..1",
      paramLabel = "PAGE",
      description = "A page's name or a chapter's number (default: the table of contents).")
  private Optional<String> page = Optional.empty();

  @Override
  public Integer call() throws UserException {
    Path web = Programs.HOME.resolve("manual");
    boolean isPackage = Files.isDirectory(web);
    Path docs = Programs.HOME.resolve("docs");
    String start = page.isPresent() ? "index.html" : "contents.html"; // "README" is the overview
    Path file = isPackage ? web.resolve(start) : docs.resolve("README.md");
    if (page.isPresent() && !pageName(page.get()).equalsIgnoreCase("README")) {
      file =
          find(
              page.get(),
              isPackage ? pages(".html", web) : pages(".md", docs, docs.resolve("reference")));
    }
    System.out.println(file.toAbsolutePath().normalize());
    if (isPackage) {
      WebBrowser.open(file);
    }
    return 0;
  }

  /** Returns a page's file. A unique substring of the page's name, such as "3a", is enough. */
  private static Path find(String argument, SortedMap<String, Path> pages) throws UserException {
    String name = pageName(argument);
    String requested = Challenge.of(name.toLowerCase(Locale.ROOT)).map(Chapter::page).orElse(name);
    List<String> names = List.copyOf(pages.keySet());
    List<String> exactMatches = names.stream().filter(requested::equalsIgnoreCase).toList();
    List<String> found =
        name.matches("\\d{1,2}")
            ? chapter(Integer.parseInt(name), pages)
            : exactMatches.isEmpty() ? containing(requested, names) : exactMatches;
    if (found.size() != 1) {
      throw new UsageException(
          "the manual has no page '" + argument + "': its pages are " + String.join(", ", names));
    }
    return pages.get(found.get(0));
  }

  /** Finds a chapter by the number in its title, because a package's file names have no numbers. */
  private static List<String> chapter(int number, SortedMap<String, Path> pages)
      throws UserException {
    Pattern title = Pattern.compile("(^# |<title>)" + number + "\\. ");
    for (Map.Entry<String, Path> page : pages.entrySet()) {
      try {
        if (title.matcher(Files.readString(page.getValue(), ISO_8859_1)).find()) {
          return List.of(page.getKey());
        }
      } catch (IOException e) {
        throw new UserException(e);
      }
    }
    return List.of();
  }

  private static List<String> containing(String requested, List<String> names) {
    String part = requested.toLowerCase(Locale.ROOT);
    return names.stream().filter(name -> name.toLowerCase(Locale.ROOT).contains(part)).toList();
  }

  /** Returns the pages in the directories, keyed by name. */
  private static SortedMap<String, Path> pages(String extension, Path... directories)
      throws UserException {
    SortedMap<String, Path> pages = new TreeMap<>();
    for (Path directory : directories) {
      try (Stream<Path> files = Files.list(directory)) {
        files
            .filter(file -> file.toString().endsWith(extension))
            .forEach(file -> pages.put(pageName(file.toString()), file));
      } catch (IOException e) {
        throw new UserException(e);
      }
    }
    return pages;
  }

  /** Strips the directory, the chapter's number and the extension from a page's path. */
  private static String pageName(String path) {
    return path.replaceFirst(".*/", "")
        .replaceFirst("^\\d+-", "")
        .replaceFirst("\\.(md|html)$", "");
  }
}
