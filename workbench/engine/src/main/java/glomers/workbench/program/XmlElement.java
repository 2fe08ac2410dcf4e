package glomers.workbench.program;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * An element of an XML text, which knows its place in that text. So an edit keeps the layout and
 * the comments, which the JDK's writers would not. Immutable once it is parsed.
 */
public final class XmlElement {
  private static final Pattern BLANKED = Pattern.compile("^\uFEFF?(<\\?xml\\s[^>]*>)?|[\r\n]");

  private final String source;
  private final String path; // the names from the root on, separated by slashes
  private final List<XmlElement> children = new ArrayList<>();
  private final StringBuilder value = new StringBuilder();
  private final int start;
  private final int contentStart;
  private int end;

  private XmlElement(String source, String path, int contentStart) {
    this.source = source;
    this.path = path;
    this.contentStart = contentStart;
    start = source.lastIndexOf('<', contentStart - 1);
  }

  /** Returns the root of a text that must be well-formed. */
  public static XmlElement parse(String source) {
    // The parser counts lines and columns. In a text of one line, a column is an offset.
    String line = BLANKED.matcher(source).replaceAll(it -> " ".repeat(it.group().length()));
    Builder builder = new Builder(source);
    try {
      SAXParserFactory.newDefaultInstance()
          .newSAXParser()
          .parse(new InputSource(new StringReader(line)), builder);
      return builder.closed;
    } catch (SAXException | IOException | ParserConfigurationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /**
   * Returns an edited text.
   *
   * @param paths a regular expression for the elements to edit, which must not contain each other
   * @param edit returns the XML that replaces an element. If that is empty, its line goes, too
   */
  public static String edit(String source, String paths, Function<XmlElement, String> edit) {
    XmlElement root = parse(source);
    return source.substring(0, root.start) + root.edited(paths, edit) + source.substring(root.end);
  }

  /** Like {@link #edit}, for the XML of this element. */
  public String edited(String paths, Function<XmlElement, String> edit) {
    StringBuilder edited = new StringBuilder(source.substring(0, end));
    for (XmlElement element : all(paths).toList().reversed()) {
      String xml = edit.apply(element);
      String before = source.substring(0, element.start);
      edited.replace((xml.isEmpty() ? before.stripTrailing() : before).length(), element.end, xml);
    }
    return edited.substring(start);
  }

  /** Returns the elements from this one down whose whole path matches a regular expression. */
  public Stream<XmlElement> all(String paths) {
    return Stream.concat(
        Stream.of(this).filter(_ -> path.matches(paths)),
        children.stream().flatMap(child -> child.all(paths)));
  }

  /** Returns the value of the first child with this name. */
  public Optional<String> child(String name) {
    return all(Pattern.quote(path + "/" + name)).findFirst().map(XmlElement::value);
  }

  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns its decoded text, without comments and without white space around it. */
  public String value() {
    return value.toString().strip();
  }

  public int line() {
    return (int) source.substring(0, start + 1).lines().count();
  }

  /** Returns the element as it is written. */
  public String xml() {
    return source.substring(start, end);
  }

  /** Returns what is written between its tags. */
  public String content() {
    return end == contentStart
        ? ""
        : source.substring(contentStart, source.lastIndexOf('<', end - 1));
  }

  /** Returns the XML of this element with other content, which must be escaped. */
  public String withContent(String content) {
    String startTag = source.substring(start, contentStart).replaceFirst("\\s*/>$", ">");
    return startTag + content + "</" + name() + ">";
  }

  private static final class Builder extends DefaultHandler {
    private final String source;
    private final Deque<XmlElement> open = new ArrayDeque<>();
    private Locator locator; // points behind the tag that has just been read
    XmlElement closed;

    Builder(String source) {
      this.source = source;
    }

    @Override
    public void setDocumentLocator(Locator locator) {
      this.locator = locator;
    }

    @Override
    public InputSource resolveEntity(String publicId, String systemId) {
      return new InputSource(new StringReader("")); // reads no other file
    }

    @Override
    public void startElement(String uri, String localName, String name, Attributes attributes) {
      String path = open.isEmpty() ? name : open.peek().path + "/" + name;
      open.push(new XmlElement(source, path, locator.getColumnNumber() - 1));
    }

    @Override
    public void characters(char[] text, int start, int length) {
      open.peek().value.append(text, start, length);
    }

    @Override
    public void endElement(String uri, String localName, String name) {
      closed = open.pop();
      closed.end = locator.getColumnNumber() - 1;
      if (!open.isEmpty()) {
        open.peek().children.add(closed);
      }
    }
  }
}
