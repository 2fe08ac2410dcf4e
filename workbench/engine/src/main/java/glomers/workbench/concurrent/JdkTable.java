package glomers.workbench.concurrent;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Says what each call of the JDK is. The table itself is the resource {@code jdk-calls.txt}, which
 * explains its format. Thread-safe.
 */
final class JdkTable {
  static final JdkTable INSTANCE = new JdkTable();

  /** The classes whose methods are refused unless they have a row. */
  final Set<String> closed = new TreeSet<>();

  private final Map<String, List<Row>> rows = new TreeMap<>(); // by class or package
  private final Map<JdkCall, CallKind> known = new ConcurrentHashMap<>();

  private record Row(CallKind kind, List<String> methods) {
    boolean has(JdkCall call) {
      String signature = call.signature();
      return methods.stream().anyMatch(it -> fits(signature, it.contains("(") ? it : it + "(*)"));
    }

    private static boolean fits(String signature, String pattern) {
      return pattern.contains("*")
          ? signature.matches("\\Q" + pattern.replace("*", "\\E.*\\Q"))
          : signature.equals(pattern);
    }
  }

  private JdkTable() {
    List<Row> section = new ArrayList<>();
    for (String line : lines()) {
      List<String> words = List.of(line.strip().split(" +"));
      if (line.startsWith(" ")) {
        String kind = words.getFirst().toUpperCase(Locale.ROOT).replace('-', '_');
        section.add(new Row(CallKind.valueOf(kind), words.subList(1, words.size())));
      } else {
        section = new ArrayList<>();
        boolean isClosed = words.getLast().equals("closed");
        for (String name : isClosed ? words.subList(0, words.size() - 1) : words) {
          rows.put(name, section);
          if (isClosed) {
            closed.add(name);
          }
        }
      }
    }
  }

  private static List<String> lines() {
    try (InputStream table = JdkTable.class.getResourceAsStream("jdk-calls.txt")) {
      String text = new String(table.readAllBytes(), StandardCharsets.UTF_8);
      return text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  CallKind kindOf(JdkCall call) {
    return known.computeIfAbsent(call, this::find);
  }

  private CallKind find(JdkCall call) {
    Class<?> owner = call.owner();
    Stream<Class<?>> types = call.isConstructor() ? Stream.of(owner) : withSupertypes(owner);
    return Stream.concat(
            types.map(Class::getName), Stream.of("java.lang.Object", owner.getPackageName() + ".*"))
        .flatMap(name -> rows.getOrDefault(name, List.of()).stream())
        .filter(row -> row.has(call))
        .map(Row::kind)
        .findFirst()
        .orElse(closed.contains(owner.getName()) ? CallKind.UNDECIDED : CallKind.HARMLESS);
  }

  private static Stream<Class<?>> withSupertypes(Class<?> type) {
    Stream<Class<?>> direct =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), direct.flatMap(JdkTable::withSupertypes));
  }
}
