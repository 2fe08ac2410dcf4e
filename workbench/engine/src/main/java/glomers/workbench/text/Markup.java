package glomers.workbench.text;

/** Puts text into HTML or XML. */
public final class Markup {
  private Markup() {}

  /**
   * Escapes text for an element, or for an attribute in double quotes. XML forbids control
   * characters.
   */
  public static String escape(String text) {
    return Printable.of(text)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
