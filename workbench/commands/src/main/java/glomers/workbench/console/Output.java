package glomers.workbench.console;

import glomers.workbench.text.Printable;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a command's results go, and in which form.
 *
 * @param json whether STDOUT gets JSON, and nothing else
 * @param wantsPage whether to write a page
 * @param opensPage whether to open that page in a browser
 */
public record Output(StoreDirectory store, boolean json, boolean wantsPage, boolean opensPage) {
  /** Opens a page in a browser, if the user wants that. */
  public void open(Optional<Path> page) {
    page.filter(any -> opensPage).ifPresent(WebBrowser::open);
  }

  /** Prints a message for people where it doesn't disturb the JSON on STDOUT. */
  public void say(Object text) {
    (json ? System.err : System.out).println(Printable.of(text));
  }
}
