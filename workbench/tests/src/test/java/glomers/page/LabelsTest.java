package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's drawings in DejaVu Sans, a wide font that is Debian's {@code sans-serif}. */
@Tag("slow")
class LabelsTest {
  private static final Path PICTURES = Path.of("../../docs/pictures");

  private static final String PAGE =
      """
      <!doctype html>
      <html data-ready="true">
      <meta charset="utf-8">
      <style>text { font-family: "DejaVu Sans" !important }</style>
      <div></div>
      """;

  /** If the font is missing, the browser falls back to the next one, so the widths are equal. */
  private static final String HAS_FONT =
      """
      const pen = document.createElement("canvas").getContext("2d");
      const width = (font) => { pen.font = "14px " + font; return pen.measureText("wide").width; };
      return width("'DejaVu Sans', monospace") !== width("monospace");
      """;

  /**
   * Shows a drawing, and returns the labels that cross the edge of their innermost image. A script
   * can't measure the labels inside a {@code use} element, so each is replaced with a copy.
   */
  private static final String CUT_OFF =
      """
      document.querySelector("div").innerHTML = arguments[0];
      for (let use; (use = document.querySelector("use")); ) {
        const copy = document.createElementNS(use.namespaceURI, "g");
        const offset = `translate(${use.x.baseVal.value} ${use.y.baseVal.value})`;
        copy.setAttribute("transform", (use.getAttribute("transform") ?? "") + offset);
        copy.append(document.querySelector(use.href.baseVal).cloneNode(true));
        use.replaceWith(copy);
      }
      return [...document.querySelectorAll("text:not(defs *)")].filter((label) => {
        const image = label.ownerSVGElement;
        const { x, y, width, height } = image.viewBox.baseVal;
        const start = new DOMPoint(x, y).matrixTransform(image.getScreenCTM());
        const end = new DOMPoint(x + width, y + height).matrixTransform(image.getScreenCTM());
        const box = label.getBoundingClientRect();
        return box.left < start.x || box.top < start.y || box.right > end.x || box.bottom > end.y;
      }).map((label) => label.textContent);
      """;

  @TempDir private Path directory;

  @Test
  void no_label_of_any_drawing_is_cut_off() throws IOException {
    List<String> cutOff = new ArrayList<>();
    try (Browser page = Browser.open(Files.writeString(directory.resolve("page.html"), PAGE));
        Stream<Path> files = Files.list(PICTURES)) {
      assumeTrue(page.run(HAS_FONT).equals(true), "the font DejaVu Sans is not installed");
      List<Path> drawings = files.filter(it -> it.toString().endsWith(".svg")).sorted().toList();
      assertThat(drawings).isNotEmpty();
      for (Path drawing : drawings) {
        List<?> labels = (List<?>) page.run(CUT_OFF, Files.readString(drawing));
        labels.forEach(label -> cutOff.add(drawing.getFileName() + ": " + label));
      }
    }
    assertThat(cutOff).isEmpty();
  }
}
