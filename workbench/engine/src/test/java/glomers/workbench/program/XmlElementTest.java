package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XmlElementTest {
  private static final String FILLER =
      "<!-- <b>größer 😀</b> -->\n\t<c x='1>\n2'>&amp;&#x41;😀<![CDATA[<b/>]]></c\n><?pi <b>?>\n";

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void an_edit_changes_only_its_elements_in_a_text_of_any_length(String lineEnd) {
    String text =
        "\uFEFF<?xml version=\"1.0\"?>\n<a>" + (FILLER + "%1$s").repeat(300) + "</a>\n<!-- end -->";
    String source = text.formatted("<b y=\"/>\" /><b>old</b >").replace("\n", lineEnd);

    assertThat(XmlElement.edit(source, "a/b", it -> it.withContent(it.content() + "!")))
        .isEqualTo(text.formatted("<b y=\"/>\">!</b><b>old!</b>").replace("\n", lineEnd));
  }

  @Test
  void an_element_knows_its_line_and_its_value_and_takes_its_line_along() {
    String source = "<a>\n  <c/>\n  <b> 1<!-- no -->&lt;2\n  </b>\n</a>";

    XmlElement b = XmlElement.parse(source).all("a/b").findFirst().orElseThrow();

    assertThat(b.line()).isEqualTo(3);
    assertThat(b.value()).isEqualTo("1<2");
    assertThat(XmlElement.edit(source, "a/b", _ -> "")).isEqualTo("<a>\n  <c/>\n</a>");
  }
}
