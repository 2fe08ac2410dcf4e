package glomers.workbench.scenario;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The names of the nodes: {@code n0}, {@code n1}, … as in Maelstrom with {@code --node-count}, or
 * the names that {@code --nodes} gives.
 */
public final class NodeNames {
  /** A name is also used as a file name and as a word of the command line. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}");

  /** A name that begins so is a client's, as in Maelstrom. */
  private static final String CLIENT = "c";

  /** The services that run beside every test, as in Maelstrom. */
  public static final List<String> SERVICES = List.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

  private NodeNames() {}

  /** The names {@code n0} to {@code n(count - 1)}. */
  public static List<String> numbered(int count) {
    return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
  }

  /** Whether the names are {@code n0}, {@code n1}, … in this order. */
  public static boolean areNumbered(List<String> names) {
    return names.equals(numbered(names.size()));
  }

  /** Whether an address is a client's, and not a node's. */
  public static boolean isClient(String address) {
    return address.startsWith(CLIENT);
  }

  /** Whether an address is that of a service, so that no node may have it. */
  public static boolean isService(String name) {
    return SERVICES.contains(name);
  }

  /** Whether an address is neither a client's nor a service's. */
  public static boolean isNode(String address) {
    return !isClient(address) && !isService(address);
  }

  /**
   * Checks names.
   *
   * @throws IllegalArgumentException if a name is not allowed for a node, or two names are equal
   */
  static void check(List<String> names) {
    Set<String> seen = new TreeSet<>();
    for (String name : names) {
      if (!PLAIN.matcher(name).matches()) {
        throw new IllegalArgumentException(
            "--nodes has an invalid name, '%s'. Use up to 63 letters, digits, '_', '.' or '-', and start with a letter or digit"
                .formatted(name));
      }
      if (isClient(name)) {
        throw new IllegalArgumentException(
            "--nodes can't include '"
                + name
                + "': names that start with 'c' are reserved for clients");
      }
      if (isService(name)) {
        throw new IllegalArgumentException(
            "--nodes can't include '" + name + "': that is the name of a Maelstrom service");
      }
      if (!seen.add(name)) {
        throw new IllegalArgumentException("--nodes can't include '" + name + "' twice");
      }
    }
  }
}
