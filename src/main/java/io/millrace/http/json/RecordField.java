package io.millrace.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A JSON field of a record, as Jackson binds it. Immutable.
 *
 * @param omittable whether a response may lack the field
 */
record RecordField(String name, JsonShape shape, boolean omittable, AnnotatedMember accessor) {
    private static final ClassValue<List<RecordField>> FIELDS = new ClassValue<>() {
        @Override
        protected List<RecordField> computeValue(Class<?> type) {
            return introspect(type, false);
        }
    };

    /** Returns the fields of a record, including those of its unwrapped components. */
    static List<RecordField> of(Class<?> type) {
        return FIELDS.get(type);
    }

    private static List<RecordField> introspect(Class<?> type, boolean allOmittable) {
        BeanDescription bean = ApiJson.MAPPER.getSerializationConfig().introspect(ApiJson.MAPPER.constructType(type));
        List<RecordField> fields = new ArrayList<>();
        for (BeanPropertyDefinition property : bean.findProperties()) {
            AnnotatedMember accessor = property.getGetter();
            if (accessor == null) {
                continue;
            }
            JsonShape shape = JsonShape.of(((Method) accessor.getMember()).getAnnotatedReturnType());
            if (accessor.hasAnnotation(JsonUnwrapped.class)) {
                fields.addAll(introspect(shape.type(), allOmittable || shape.nullable()));
                continue;
            }
            JsonInclude.Include inclusion = bean.findPropertyInclusion(JsonInclude.Value.empty())
                    .withOverrides(property.findInclusion())
                    .getValueInclusion();
            boolean omittable = switch (inclusion) {
                case ALWAYS, USE_DEFAULTS -> false;
                case NON_NULL -> shape.nullable();
                default -> true;
            };
            fields.add(new RecordField(
                    property.getName(),
                    accessor.hasAnnotation(JsonRawValue.class) ? JsonShape.ANY : shape,
                    allOmittable || omittable,
                    accessor));
        }
        return List.copyOf(fields);
    }

    <A extends Annotation> Optional<A> annotation(Class<A> type) {
        return Optional.ofNullable(accessor.getAnnotation(type));
    }

    boolean isRequiredInRequests() {
        return accessor.hasAnnotation(Required.class)
                || switch (shape.kind()) {
                    case BOOLEAN, LIST, MAP -> false;
                    default -> !shape.nullable();
                };
    }
}
