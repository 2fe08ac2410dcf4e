package glomers.workbench.page;

import glomers.workbench.text.DeepJson;
import glomers.workbench.text.Markup;
import glomers.workbench.text.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.databind.json.JsonMapper;

/**
 * An HTML file that needs no other file: with its style, d3, its ES modules, and its data as a
 * block of JSON. An import map gives each module a {@code data:} URL, so the modules import each
 * other by name, as they do in the sources. Thread-safe.
 */
public final class HtmlPage {
  private static final JsonMapper JSON =
      JsonMapper.builder(DeepJson.ofRecords().characterEscapes(new WithoutTags()).build())
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .build();

  private HtmlPage() {}

  /**
   * Writes a page, whole or not at all.
   *
   * @param title the title of the document; it may contain any characters
   * @param main the module that draws the page
   * @param data what it draws
   */
  public static void write(Path file, String title, String main, Map<String, Object> data)
      throws IOException {
    WholeFile.write(file, out -> write(out, title, main, data));
  }

  private static void write(Writer out, String title, String main, Map<String, Object> data)
      throws IOException {
    out.write("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
    out.write("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    out.write("<link rel=\"icon\" href=\"data:,\">\n");
    out.write("<title>" + Markup.escape(title) + "</title>\n");
    out.write("<style>\n" + resource("shared/base.css") + resource("shared/page.css"));
    out.write("</style>\n</head>\n<body>\n");
    out.write("<noscript>Enable JavaScript to view this page.</noscript>\n");
    out.write("<main id=\"page\"></main>\n");
    out.write("<script type=\"application/json\" id=\"data\">\n");
    try {
      JSON.writeValue(out, data);
    } catch (JacksonException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e;
    }
    out.write("\n</script>\n<script>\n" + d3() + "\n</script>\n");
    out.write("<script type=\"importmap\">\n" + importMap() + "\n</script>\n");
    out.write("<script type=\"module\">import \"" + name(main) + "\";</script>\n");
    out.write("</body>\n</html>\n");
  }

  /** Data in the form that the module of a page gets. */
  static String json(Map<String, Object> data) {
    return JSON.writeValueAsString(data);
  }

  private static String importMap() throws IOException {
    Map<String, String> urls = new LinkedHashMap<>();
    for (String module : modules()) {
      byte[] source = resource(module).getBytes(StandardCharsets.UTF_8);
      urls.put(
          name(module),
          "data:text/javascript;base64," + Base64.getEncoder().encodeToString(source));
    }
    return JSON.writeValueAsString(Map.of("imports", urls));
  }

  /** The paths of the modules, from the file that lists them. */
  static List<String> modules() throws IOException {
    return resource("modules.txt").lines().filter(line -> !line.isBlank()).toList();
  }

  /** The name by which other modules import a module, such as {@code glomers/run}. */
  private static String name(String module) {
    return "glomers/" + module.substring(module.indexOf('/') + 1, module.lastIndexOf(".js"));
  }

  private static String d3() throws IOException {
    String version = resource("d3.version").strip();
    return resource("/META-INF/resources/webjars/d3/" + version + "/dist/d3.min.js");
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = HtmlPage.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** In JSON, a {@code <} only occurs in strings. As an escape, it can't end the element. */
  private static final class WithoutTags extends CharacterEscapes {
    private static final long serialVersionUID = 1L;

    private final int[] escapes = standardAsciiEscapesForJSON();

    private WithoutTags() {
      escapes['<'] = ESCAPE_STANDARD;
    }

    @Override
    public int[] getEscapeCodesForAscii() {
      return escapes;
    }

    @Override
    public SerializableString getEscapeSequence(int character) {
      return null; // the standard one
    }
  }
}
