package glomers.common.protocol;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JacksonException.Reference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.type.TypeFactory;

/**
 * Says why a body cannot be bound to a record, in the wording of {@link Fields}. Jackson's
 * exception only locates the field: its text is about Java types, which the sender does not know.
 */
final class BindingProblem {
  private static final TypeFactory TYPES = TypeFactory.createDefaultInstance();

  private BindingProblem() {}

  /** What is wrong with a body that should be a record of this type. */
  static String of(JacksonException exception, Unbound body, JavaType record) {
    String name = "body";
    JavaType type = record;
    Object value = ObjectReader.read(body);
    String found = "";
    for (Iterator<Reference> path = exception.getPath().iterator(); path.hasNext(); ) {
      Reference step = path.next();
      if (type.isRecordType() && value instanceof Map<?, ?> map) {
        String field = step.getPropertyName();
        name += "." + field;
        Optional<JavaType> component = component(type, field);
        if (component.isEmpty()) {
          return name + " is not valid"; // an annotation of Jackson's has renamed it
        }
        type = component.get();
        value = map.get(field);
        found = map.containsKey(field) ? "" : "but is missing";
      } else if (value instanceof List<?> list && step.getIndex() < list.size()) {
        value = list.get(step.getIndex());
        if (!path.hasNext()) {
          found = "but holds " + Fields.text(value);
          break;
        }
        name += "[" + step.getIndex() + "]";
        type = type.getContentType();
      } else {
        break;
      }
    }
    if (exception instanceof ValueInstantiationException) { // thrown by the record's constructor
      Throwable cause = exception.getCause();
      boolean explained = cause instanceof IllegalArgumentException && cause.getMessage() != null;
      return name + " is not valid" + (explained ? ": " + cause.getMessage() : "");
    }
    return name
        + " must be "
        + expected(type)
        + ", "
        + (found.isEmpty() ? "but is " + Fields.text(value) : found);
  }

  /** The declaration of the innermost record component that was being read, if there was one. */
  static Optional<String> componentOf(JacksonException exception) {
    return exception.getPath().stream()
        .flatMap(step ->
            step.from() instanceof Class<?> type && type.isRecord()
                ? declared(type, step.getPropertyName())
                : Stream.empty())
        .reduce((outer, inner) -> inner)
        .map(it ->
            it.getGenericType().getTypeName().replaceAll("\\w+[.$]", "") + " " + it.getName());
  }

  private static Stream<RecordComponent> declared(Class<?> record, String field) {
    return Arrays.stream(record.getRecordComponents())
        .filter(it -> BodyFormat.snakeCase(it.getName()).equals(field));
  }

  /** The type of a record's component, or of what its {@code Optional} holds. */
  private static Optional<JavaType> component(JavaType record, String field) {
    return declared(record.getRawClass(), field)
        .map(component -> TYPES.constructType(component.getGenericType()))
        .map(type -> type.isReferenceType() ? type.getContentType() : type)
        .findFirst();
  }

  /** What a value of a type is, such as {@code a list of strings}. */
  private static String expected(JavaType type) {
    if (type.isEnumType()) {
      return Arrays.stream(type.getRawClass().getEnumConstants())
          .map(constant -> Fields.text(constant.toString()))
          .collect(Collectors.joining(", ", "one of ", ""));
    }
    String noun = noun(type);
    String elements = type.isContainerType() ? " of " + noun(type.getContentType()) + "s" : "";
    return switch (type.getRawClass().getSimpleName()) {
      case "long", "Long" -> Fields.LONG;
      case "int", "Integer" -> Fields.INT;
      default -> (noun.startsWith("o") ? "an " : "a ") + noun + elements;
    };
  }

  private static String noun(JavaType type) {
    if (type.isMapLikeType() || type.isRecordType()) {
      return "object";
    }
    if (type.isContainerType()) {
      return "list";
    }
    String name = type.getRawClass().getSimpleName();
    return switch (name) {
      case "long", "Long", "int", "Integer", "short", "Short", "byte", "Byte", "BigInteger" ->
          "whole number";
      case "double", "Double", "float", "Float", "BigDecimal" -> "number";
      case "boolean", "Boolean", "String" -> name.toLowerCase(Locale.ROOT);
      default -> "valid " + BodyFormat.snakeCase(name).replace('_', ' ');
    };
  }
}
