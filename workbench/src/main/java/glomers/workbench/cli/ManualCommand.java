package glomers.workbench.cli;

import glomers.workbench.learn.watch.Chapter;
import glomers.workbench.runner.Programs;
import glomers.workbench.runner.UsageException;
import glomers.workbench.runner.UserException;
import glomers.workbench.runner.WebBrowser;
import glomers.workbench.scenario.Challenge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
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
    footerHeading = "%nExamples:%n",
    footer = {"  ./glomers manual", "  ./glomers manual part-3a", "  ./glomers manual glossary"},
    mixinStandardHelpOptions = true)
final class ManualCommand implements Callable<Integer> {

  @Parameters(
      arity = "0..1",
      paramLabel = "PAGE",
      description = "A page's name, such as part-3a (default: the table of contents).")
  private Optional<String> page = Optional.empty();

  @Override
  public Integer call() throws UserException {
    Path web = Programs.HOME.resolve("manual");
    boolean isPackage = Files.isDirectory(web);
    Path file =
        isPackage
            ? file(web, ".html", "index")
            : file(Programs.HOME.resolve("docs"), ".md", "README");
    System.out.println(file.toAbsolutePath().normalize());
    if (isPackage) {
      WebBrowser.open(file);
    }
    return 0;
  }

  /**
   * Returns the file of the requested page, or of the contents page by default. A unique substring
   * of the page's name, such as "3a", is enough.
   */
  private Path file(Path directory, String extension, String contentsPage) throws UserException {
    // Also accept a file path, by stripping its directory and extension.
    String word =
        page.orElse(contentsPage).replaceFirst(".*/", "").replaceFirst("\\.(md|html)$", "");
    String requested = Challenge.of(word.toLowerCase(Locale.ROOT)).map(Chapter::page).orElse(word);
    List<String> names = pageNames(directory, extension);
    List<String> exactMatches = names.stream().filter(requested::equalsIgnoreCase).toList();
    List<String> found = exactMatches.isEmpty() ? containing(requested, names) : exactMatches;
    if (page.isPresent() && found.size() != 1) {
      throw new UsageException(
          "the manual has no page '" + page.get() + "': its pages are " + String.join(", ", names));
    }
    return directory.resolve((page.isPresent() ? found.get(0) : contentsPage) + extension);
  }

  private static List<String> containing(String requested, List<String> names) {
    String part = requested.toLowerCase(Locale.ROOT);
    return names.stream().filter(name -> name.toLowerCase(Locale.ROOT).contains(part)).toList();
  }

  private static List<String> pageNames(Path directory, String extension) throws UserException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(extension))
          .map(name -> name.substring(0, name.length() - extension.length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UserException(e);
    }
  }
}
