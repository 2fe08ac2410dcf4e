package glomers.dist;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.AttributeProvider;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** A parsed Markdown page, with its text and links adapted for the packaged workbook's manual. */
final class Markdown {
  /** Matches text that is meant only for readers of a Git clone. The manual omits this text. */
  private static final Pattern CLONE =
      Pattern.compile("(?ms)^<!-- clone -->\n.*?^<!-- /clone -->\n");

  /** Matches text that is hidden in an HTML comment and shown only in the manual. */
  private static final Pattern PACKAGE = Pattern.compile("(?ms)^<!-- package\n(.*?)^-->\n");

  private static final Pattern URL_OR_FRAGMENT = Pattern.compile("[a-z]+:.*|#.*");

  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
  private static final TextContentRenderer TEXT = TextContentRenderer.builder().build();

  private final Node document;
  private final HtmlRenderer html;

  /** A link to a page. */
  record Entry(String title, String target) {}

  /** A list of links. {@code start} is the first link's number, if the list is numbered. */
  record LinkList(OptionalInt start, List<Entry> entries) {}

  /**
   * A heading and the text up to the next heading.
   *
   * @param target the heading's URL fragment, including the {@code #}
   * @param text the section's content as plain text
   */
  record Section(int level, String title, String target, String text) {
    private Section with(String more) {
      return new Section(level, title, target, text + more);
    }
  }

  /**
   * Parses a page and rewrites its links to point into the manual.
   *
   * @param manualPath maps the path of a linked file to its path in the manual
   * @param definitions maps each glossary term's URL to its definition
   */
  Markdown(String text, UnaryOperator<String> manualPath, Map<String, String> definitions) {
    String packageText = CLONE.matcher(text).replaceAll("");
    packageText = PACKAGE.matcher(packageText).replaceAll("$1").replace("./glomers", "glomers");
    document = PARSER.parse(packageText);
    document.accept(
        new AbstractVisitor() {
          @Override
          public void visit(Link link) {
            link.setDestination(rewriteLink(link.getDestination(), manualPath));
            visitChildren(link);
          }

          @Override
          public void visit(Image image) {
            image.setDestination(rewriteLink(image.getDestination(), manualPath));
            visitChildren(image);
          }
        });
    html =
        HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .nodeRendererFactory(CodeBlocks::new)
            .attributeProviderFactory(context -> definitionProvider(definitions))
            .build();
  }

  /**
   * Returns a provider that attaches definitions to glossary links. It uses the {@code
   * aria-description} attribute, which screen readers announce and the style sheet displays.
   */
  private static AttributeProvider definitionProvider(Map<String, String> definitions) {
    return (node, tag, attributes) -> {
      if (node instanceof Link link && definitions.containsKey(link.getDestination())) {
        attributes.put("aria-description", definitions.get(link.getDestination()));
      }
    };
  }

  private static String rewriteLink(String link, UnaryOperator<String> manualPath) {
    if (URL_OR_FRAGMENT.matcher(link).matches()) {
      return link;
    }
    int end = link.indexOf('#');
    return end < 0
        ? manualPath.apply(link)
        : manualPath.apply(link.substring(0, end)) + link.substring(end);
  }

  String html() {
    return html.render(document);
  }

  String title() {
    return TEXT.render(document.getFirstChild());
  }

  /** Splits the page into sections, one for each heading. */
  List<Section> sections() {
    IdGenerator ids = IdGenerator.builder().build();
    List<Section> sections = new ArrayList<>();
    for (Node node = document.getFirstChild(); node != null; node = node.getNext()) {
      if (node instanceof Heading heading) {
        String title = plainText(heading).strip();
        sections.add(new Section(heading.getLevel(), title, "#" + ids.generateId(title), ""));
      } else if (!sections.isEmpty()) {
        sections.add(sections.remove(sections.size() - 1).with(plainText(node)));
      }
    }
    return sections;
  }

  /** Returns the links in the page's top-level lists, grouped by list. */
  List<LinkList> lists() {
    List<LinkList> lists = new ArrayList<>();
    for (Node node = document.getFirstChild(); node != null; node = node.getNext()) {
      if (node instanceof ListBlock list) {
        List<Entry> entries = new ArrayList<>();
        list.accept(
            new AbstractVisitor() {
              @Override
              public void visit(Link link) {
                entries.add(new Entry(plainText(link), link.getDestination()));
              }
            });
        OptionalInt start =
            list instanceof OrderedList numbered
                ? OptionalInt.of(numbered.getMarkerStartNumber())
                : OptionalInt.empty();
        lists.add(new LinkList(start, entries));
      }
    }
    return lists;
  }

  /** Returns the text of a node and its descendants, without markup. */
  private static String plainText(Node node) {
    StringBuilder text = new StringBuilder();
    node.accept(
        new AbstractVisitor() {
          @Override
          public void visit(Text part) {
            text.append(part.getLiteral());
          }

          @Override
          public void visit(Code part) {
            text.append(part.getLiteral());
          }

          @Override
          public void visit(FencedCodeBlock part) {
            text.append(part.getLiteral());
          }

          @Override
          public void visit(SoftLineBreak part) {
            text.append(' ');
          }

          @Override
          public void visit(Paragraph part) {
            visitChildren(part);
            text.append(' ');
          }

          @Override
          public void visit(CustomNode cell) {
            visitChildren(cell);
            text.append(' ');
          }
        });
    return text.toString();
  }
}
