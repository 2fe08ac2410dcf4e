package glomers.common.protocol;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;

/**
 * Writes and reads the records of a program's own messages with Jackson's data binding, which a
 * program without such messages never loads. As strict as {@link Fields}: {@code "7"} is not a
 * number, and null is not a list. Only for runtimes. Thread-safe.
 */
public final class RecordMapper {
  /**
   * Gives each type a mapper of its own. A mapper keeps alive all classes that it has seen, and a
   * simulation may load a program's classes anew for every node.
   */
  private static final ClassValue<JsonMapper> JSON =
      new ClassValue<>() {
        @Override
        protected JsonMapper computeValue(Class<?> type) {
          return mapper();
        }
      };

  private static final String KEYS = ": a map's keys must be strings, numbers or enums";
  private static final String OPAQUE = " is not supported. Use a list, a map or a record";

  /** Tries each class only once, because a search starts a program's nodes many times. */
  private static final ClassValue<Boolean> PREPARED =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          // Most records can't be read without fields, which is no fault of their type.
          read(new Unbound("", "{}"), type.asSubclass(Body.class));
          return true;
        }
      };

  private RecordMapper() {}

  private static JsonMapper mapper() {
    JsonMapper.Builder mapper =
        JsonMapper.builder()
            .propertyNamingStrategy(new SnakeCase())
            .addModule(new SimpleModule().setDeserializerModifier(new OpaqueClassCheck()))
            // The fields in JSON are the record's components, not the results of its other methods.
            .changeDefaultVisibility(visibility ->
                visibility
                    .withFieldVisibility(Visibility.ANY)
                    .withGetterVisibility(Visibility.NONE)
                    .withIsGetterVisibility(Visibility.NONE))
            .changeDefaultNullHandling(nulls -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .withCoercionConfigDefaults(coercion -> {
              for (CoercionInputShape shape : CoercionInputShape.values()) {
                coercion.setCoercion(shape, CoercionAction.Fail);
              }
            })
            .withCoercionConfig(
                LogicalType.Float,
                coercion ->
                    coercion.setCoercion(CoercionInputShape.Integer, CoercionAction.TryConvert));
    for (Class<?> optional :
        List.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class)) {
      mapper.withConfigOverride(
          optional,
          override -> override.setNullHandling(JsonSetter.Value.construct(Nulls.SET, Nulls.FAIL)));
    }
    return mapper.build();
  }

  /** Prepares to read a type before its first message, and checks that this is possible. */
  public static void prepare(Class<? extends Body> type) {
    BodyFormat.require(
        !BodyFormat.OF_STORES.containsKey(BodyFormat.type(type)),
        type.getSimpleName() + " is a key-value store message, so it can't have a handler");
    PREPARED.get(type);
  }

  /**
   * Returns the fields of a program's own message as a JSON object in UTF-8.
   *
   * @throws IllegalArgumentException if the record can't be written
   */
  public static byte[] write(Body body) {
    try {
      return body instanceof Unbound unbound
          ? unbound.fields().getBytes(StandardCharsets.UTF_8)
          : JSON.get(body.getClass()).writeValueAsBytes(body);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          body.getClass().getSimpleName() + " can't be written as JSON", e);
    }
  }

  /**
   * Binds a body's fields to a record.
   *
   * @return the record, or {@link Unreadable} if a field is missing or wrong
   * @throws IllegalArgumentException if messages of this type can't be read
   */
  public static Body read(Unbound body, Class<? extends Body> type) {
    try {
      return JSON.get(type).readValue(write(body), type);
    } catch (JacksonException e) {
      if (!isFaultOfType(e)) {
        String text = BindingProblem.of(e, body, JSON.get(type).constructType(type));
        return new Unreadable(body.type(), new Body.Error(ErrorCode.MALFORMED_REQUEST, text));
      }
      String text = type.getSimpleName() + " can't be read from JSON" + reason(e);
      IllegalArgumentException problem = new IllegalArgumentException(text);
      if (e.getPath().isEmpty()) {
        problem.initCause(e);
      } else {
        // Each such message is logged, and its stack trace would show only the library.
        problem.setStackTrace(new StackTraceElement[0]);
      }
      throw problem;
    }
  }

  /**
   * Whether the receiver's type is at fault, and not the message. If a class's only constructor
   * takes a number or a string, Jackson blames the object that it wrote for that class itself.
   */
  private static boolean isFaultOfType(JacksonException e) {
    return e instanceof InvalidDefinitionException
        || String.valueOf(e.getOriginalMessage()).endsWith("property-based Creator)");
  }

  private static String reason(JacksonException e) {
    String message = String.valueOf(e.getOriginalMessage());
    if (message.endsWith(OPAQUE)) {
      return ": " + message;
    }
    if (message.contains("Key deserializer")) {
      return KEYS;
    }
    return BindingProblem.componentOf(e)
        .map(": the type of the component `%s` can't be constructed. Use a record"::formatted)
        .orElse("");
  }

  /**
   * Copies a message whose body is a program's own record, since the record may refer to lists that
   * change later. Other messages are immutable, and are returned as they are.
   */
  public static Message copy(Message message) {
    Body body = message.body();
    return MessageCodec.unbound(body) instanceof Unbound written && written != body
        ? message.withBody(read(written, body.getClass()))
        : message;
  }

  /** Refuses JDK classes such as {@code BitSet}, in which Jackson finds no fields to copy. */
  private static final class OpaqueClassCheck extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription.Supplier type, ValueDeserializer<?> reader) {
      if (type.getBeanClass().getName().startsWith("java.")
          && reader instanceof BeanDeserializer bean
          && bean.getPropertyCount() == 0) {
        throw new IllegalArgumentException(type.getBeanClass().getSimpleName() + OPAQUE);
      }
      return reader;
    }
  }

  /** The names of components in JSON. */
  private static final class SnakeCase extends PropertyNamingStrategies.NamingBase {
    private static final long serialVersionUID = 1L;

    @Override
    public String translate(String name) {
      return BodyFormat.snakeCase(name);
    }
  }
}
