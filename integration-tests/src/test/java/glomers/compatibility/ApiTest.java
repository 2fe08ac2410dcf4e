package glomers.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code api.txt} lists what programs and their tests use: types, and below each its members. */
class ApiTest {
  /** What does not matter to a caller: most modifiers, and the packages of the JDK. */
  private static final Pattern NOISE =
      Pattern.compile("(public|abstract|default|final|synchronized) |java(\\.[a-z]\\w*)+\\.");

  private static final Pattern OUR_TYPE = Pattern.compile("glomers(?:\\.[a-z]\\w*)+\\.([\\w$]+)");

  @Test
  void programs_and_their_tests_compile_with_the_api() throws Exception {
    List<String> problems = new ArrayList<>();
    Map<String, List<String>> promised = promised();
    for (Map.Entry<String, List<String>> promise : promised.entrySet()) {
      String name = promise.getKey();
      try {
        List<String> members = members(Class.forName(name), promised.keySet());
        promise.getValue().stream()
            .filter(member -> !members.contains(member))
            .forEach(member -> problems.add(name + " lacks " + member));
      } catch (ClassNotFoundException e) {
        problems.add(name + " is missing");
      }
    }
    assertThat(problems).as(Promises.KEEP).isEmpty();
  }

  private static Map<String, List<String>> promised() throws Exception {
    Map<String, List<String>> members = new LinkedHashMap<>();
    String type = "";
    for (String line : Promises.lines("api.txt")) {
      if (line.startsWith(" ")) {
        members.get(type).add(line.strip());
      } else {
        type = line;
        members.put(type, new ArrayList<>());
      }
    }
    return members;
  }

  private static List<String> members(Class<?> type, Set<String> listed) {
    return Stream.<AccessibleObject[]>of(
            type.getFields(), type.getConstructors(), type.getMethods())
        .flatMap(Arrays::stream)
        .map(member -> text((Member) member))
        .map(text -> withShortNames(text, listed))
        .toList();
  }

  /** Only a type that the file lists loses its package, so no type can move unnoticed. */
  private static String withShortNames(String member, Set<String> listed) {
    return OUR_TYPE
        .matcher(member)
        .replaceAll(
            type -> Matcher.quoteReplacement(type.group(listed.contains(type.group()) ? 1 : 0)));
  }

  /** As in the source, without the type that declares it: that may become a supertype. */
  private static String text(Member member) {
    String text = member instanceof Executable code ? code.toGenericString() : member.toString();
    String declaring = member.getDeclaringClass().getName() + ".";
    return NOISE
        .matcher(text.replace(declaring + member.getName(), member.getName()))
        .replaceAll("");
  }
}
