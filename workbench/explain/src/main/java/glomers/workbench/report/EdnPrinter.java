package glomers.workbench.report;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.printer.Printer;
import us.bpsm.edn.printer.Printers;
import us.bpsm.edn.protocols.Protocol;

/**
 * Prints a results map as EDN, with the types of a real Maelstrom's {@code results.edn}. Keys are
 * keywords, or numbers if they are numeric. Values of Maelstrom's enumerations are keywords.
 */
public final class EdnPrinter {
  /** Keys whose values are keywords in Maelstrom's results. */
  private static final Set<String> ENUMERATIONS = Set.of("valid?", "outcome", "type", "f");

  private static final Pattern NUMBER = Pattern.compile("(0|[1-9]\\d*)(\\.\\d+)?");
  private static final Pattern KEYWORD = Pattern.compile("[a-z][a-z0-9?-]*");

  /** A list of numbers, which stays on one line because it may have thousands. */
  private record Numbers(List<?> all) {}

  private static final Printer.Fn<Numbers> ON_ONE_LINE =
      (numbers, out) -> out.softspace().append(Printers.printString(numbers.all));

  /** Leaves out the suffix M, so that a ratio is read as a double, like Maelstrom's. */
  private static final Printer.Fn<BigDecimal> PLAIN =
      (number, out) -> out.softspace().append(number.toPlainString()).softspace();

  private static final Protocol<Printer.Fn<?>> LAYOUT =
      Printers.prettyProtocolBuilder()
          .put(Numbers.class, ON_ONE_LINE)
          .put(BigDecimal.class, PLAIN)
          .build();

  private EdnPrinter() {}

  /** Prints maps, lists, text, numbers, booleans and null. */
  public static String print(Object value) {
    return Printers.printString(LAYOUT, typed(value));
  }

  private static Object typed(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> typed = new LinkedHashMap<>();
      map.forEach((key, entry) -> {
        boolean isKeyword = ENUMERATIONS.contains(key) && entry instanceof String;
        typed.put(name(key), isKeyword ? name(entry) : typed(entry));
      });
      return typed;
    }
    if (value instanceof Collection<?> list) {
      List<Object> typed = list.stream().map(EdnPrinter::typed).toList();
      return typed.stream().allMatch(Number.class::isInstance) ? new Numbers(typed) : typed;
    }
    return value == null || value instanceof Number || value instanceof Boolean
        ? value
        : value.toString();
  }

  private static Object name(Object key) {
    String text = key.toString();
    if (NUMBER.matcher(text).matches()) {
      return new BigDecimal(text);
    }
    return KEYWORD.matcher(text).matches() ? Keyword.newKeyword(text) : text;
  }
}
