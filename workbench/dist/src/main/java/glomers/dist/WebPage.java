package glomers.dist;

import glomers.dist.Markdown.Entry;
import glomers.dist.Markdown.LinkList;
import glomers.dist.Markdown.Section;
import java.util.regex.Pattern;

/** Renders a page of the manual, with the table of contents beside its text. */
final class WebPage {
  private static final String TEMPLATE =
      """
      <!doctype html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>%1$s</title>
      <link rel="stylesheet" href="%2$sbase.css">
      <link rel="stylesheet" href="%2$spage.css">
      <link rel="stylesheet" href="%2$smanual.css">
      <script src="%2$slibraries.js" defer></script>
      <script src="%2$ssearch.js" defer></script>
      <script src="%2$smanual.js" defer></script>
      </head>
      <body class="manual" data-root="%2$s">
      <button popovertarget="contents">Contents and search</button>
      <nav id="contents" popover>
      <search><input type="search" placeholder="Search: press /" aria-label="Search the manual"><ol></ol></search>
      %3$s</nav>
      <main>
      %4$s</main>
      </body>
      </html>
      """;

  private static final Pattern HEADING =
      Pattern.compile("(<h[2-4] id=\"([^\"]*)\">.*?)(</h[2-4]>)");

  private WebPage() {}

  /**
   * Returns the complete HTML document for a page.
   *
   * @param path the page's path within the manual
   * @param contents the table of contents, whose lists become the navigation menu
   */
  static String of(String path, Markdown text, Markdown contents) {
    String root = root(path);
    StringBuilder nav = new StringBuilder();
    for (LinkList list : contents.lists()) {
      boolean isNumbered = list.start().isPresent();
      nav.append(isNumbered ? "<ol start=\"" + list.start().getAsInt() + "\">\n" : "<ul>\n");
      for (Entry entry : list.entries()) {
        boolean isCurrent = entry.target().equals(path);
        nav.append(isCurrent ? "<li aria-current=\"page\">" : "<li>");
        nav.append(link(root + entry.target(), entry.title()));
        nav.append(isCurrent ? sections(text) : "").append("</li>\n");
      }
      nav.append(isNumbered ? "</ol>\n" : "</ul>\n");
    }
    return TEMPLATE.formatted(escaped(text.title()), root, nav, addHeadingLinks(text.html()));
  }

  /** Returns the relative path from the page at {@code path} to the manual's root directory. */
  static String root(String path) {
    return "../".repeat((int) path.chars().filter(c -> c == '/').count());
  }

  /** Appends a permalink to each heading of levels 2 to 4. */
  private static String addHeadingLinks(String html) {
    return HEADING
        .matcher(html)
        .replaceAll("$1 <a href=\"#$2\" aria-label=\"Link to this section\">#</a>$3");
  }

  private static String sections(Markdown text) {
    StringBuilder list = new StringBuilder("<ul>");
    for (Section section : text.sections()) {
      if (section.level() == 2) {
        list.append("<li>").append(link(section.target(), section.title())).append("</li>");
      }
    }
    return list.append("</ul>").toString();
  }

  private static String link(String target, String title) {
    return "<a href=\"" + escaped(target) + "\">" + escaped(title) + "</a>";
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }
}
