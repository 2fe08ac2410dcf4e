package glomers.workbench.message;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Reproduces the order in which Maelstrom writes the keys of a JSON object. An object with up to
 * eight keys keeps its order. A larger one follows the iteration order of Clojure's hash map, a
 * trie that branches on five bits of the key's hash at a time, lowest bits first.
 */
final class HashOrder {
  /** The maximum number of keys for which an object keeps its original order. */
  private static final int MAX_KEYS_IN_ORDER = 8;

  private static final int BITS_PER_LEVEL = 5;
  private static final int GOLDEN_RATIO = 0x9e3779b9;

  private HashOrder() {}

  /**
   * Returns the keys in the order in which Maelstrom would write them.
   *
   * @param asKeywords whether to hash the keys as Clojure keywords instead of strings. Maelstrom
   *     uses keywords for the top-level keys of a message body.
   */
  static List<String> of(Collection<String> keys, boolean asKeywords) {
    List<String> ordered = new ArrayList<>(keys);
    if (ordered.size() > MAX_KEYS_IN_ORDER) {
      ordered.sort(
          Comparator.comparingLong(
              key -> triePath(asKeywords ? keywordHash(key) : stringHash(key))));
    }
    return ordered;
  }

  /**
   * Reverses the order of a hash's five-bit groups, so that sorting by the result gives the trie's
   * iteration order.
   */
  private static long triePath(int hash) {
    long path = 0;
    for (int shift = 0; shift < Integer.SIZE; shift += BITS_PER_LEVEL) {
      path = path << BITS_PER_LEVEL | (hash >>> shift & (1 << BITS_PER_LEVEL) - 1);
    }
    return path;
  }

  /** Returns Clojure's hash of a keyword. Any text before the first slash is the namespace. */
  static int keywordHash(String key) {
    int slash = key.length() > 1 ? key.indexOf('/') : -1;
    int namespace = slash < 0 ? 0 : key.substring(0, slash).hashCode();
    int name = 0;
    String text = key.substring(slash + 1);
    for (int i = 1; i < text.length(); i += 2) {
      name = mix(name, text.charAt(i - 1) | text.charAt(i) << 16);
    }
    if (text.length() % 2 == 1) {
      name ^= scramble(text.charAt(text.length() - 1));
    }
    name = finalMix(name, 2 * text.length());
    return (name ^ namespace + GOLDEN_RATIO + (name << 6) + (name >> 2)) + GOLDEN_RATIO;
  }

  /** Returns Clojure's hash of a string: MurmurHash3 applied to {@link String#hashCode}. */
  static int stringHash(String key) {
    int hash = key.hashCode();
    return hash == 0 ? 0 : finalMix(mix(0, hash), Integer.BYTES);
  }

  // The steps of MurmurHash3.

  private static int scramble(int block) {
    return Integer.rotateLeft(block * 0xcc9e2d51, 15) * 0x1b873593;
  }

  private static int mix(int hash, int block) {
    return Integer.rotateLeft(hash ^ scramble(block), 13) * 5 + 0xe6546b64;
  }

  private static int finalMix(int hash, int length) {
    int mixed = hash ^ length;
    mixed = (mixed ^ mixed >>> 16) * 0x85ebca6b;
    mixed = (mixed ^ mixed >>> 13) * 0xc2b2ae35;
    return mixed ^ mixed >>> 16;
  }
}
