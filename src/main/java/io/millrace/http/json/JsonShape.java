package io.millrace.http.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The Java type of a JSON value, including its nullability. Immutable.
 *
 * @param contents the type of a list's elements or a map's values
 */
public record JsonShape(Class<?> type, boolean nullable, Optional<JsonShape> contents) {
    /** The JSON representation of a Java type. */
    enum Kind {
        STRING,
        ENUM,
        BOOLEAN,
        INT,
        LONG,
        NUMBER,
        LIST,
        MAP,
        RECORD,
        UNION,
        ANY
    }

    static final JsonShape ANY = new JsonShape(Object.class, true, Optional.empty());

    public static JsonShape of(Class<?> type) {
        return new JsonShape(type, false, Optional.empty());
    }

    static JsonShape of(AnnotatedType declared) {
        boolean nullable = declared.isAnnotationPresent(Nullable.class);
        if (declared instanceof AnnotatedParameterizedType generic) {
            AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
            Class<?> raw = (Class<?>) ((ParameterizedType) generic.getType()).getRawType();
            return new JsonShape(raw, nullable, Optional.of(of(arguments[arguments.length - 1])));
        }
        if (declared.getType() instanceof Class<?> plain) {
            return new JsonShape(plain, nullable, Optional.empty());
        }
        throw new IllegalArgumentException("The HTTP API does not support the generic type " + declared);
    }

    public static JsonShape listOf(Class<?> element) {
        return new JsonShape(List.class, false, Optional.of(of(element)));
    }

    public static JsonShape mapOf(Class<?> value) {
        return new JsonShape(Map.class, false, Optional.of(of(value)));
    }

    JsonShape element() {
        return contents.orElse(ANY);
    }

    Kind kind() {
        if (type == String.class || type == byte[].class) {
            return Kind.STRING;
        } else if (type == boolean.class || type == Boolean.class) {
            return Kind.BOOLEAN;
        } else if (type == int.class || type == Integer.class) {
            return Kind.INT;
        } else if (type == long.class || type == Long.class) {
            return Kind.LONG;
        } else if (type == double.class || type == Double.class || type == Number.class) {
            return Kind.NUMBER;
        } else if (Collection.class.isAssignableFrom(type) || type == JsonArray.class) {
            return Kind.LIST;
        } else if (Map.class.isAssignableFrom(type) || type == JsonObject.class) {
            return Kind.MAP;
        } else if (type.isEnum()) {
            return Kind.ENUM;
        } else if (type.isRecord()) {
            return Kind.RECORD;
        } else if (type.isSealed()) {
            return Kind.UNION;
        } else if (type == Object.class || JsonNode.class.isAssignableFrom(type)) {
            return Kind.ANY;
        }
        throw new IllegalArgumentException("The HTTP API does not support " + type);
    }

    /** Returns the JSON names of an enum's constants. */
    List<String> constants() {
        return Arrays.stream(type.getEnumConstants())
                .map(constant -> ApiJson.convert(constant, String.class))
                .toList();
    }
}
