package io.millrace.feature.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.JsonText;
import io.millrace.filter.DeclaredType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A Protobuf message as filters and masks see it. Numbers identify its fields. Immutable. */
record DeclaredMessage(Descriptor descriptor) implements DeclaredType {
    @Override
    public List<Field> fields() {
        if (WellKnownWriter.hasOwnJson(descriptor.getFullName())) {
            return List.of();
        }
        return descriptor.getFields().stream()
                .map(field -> new Field(
                        field.getName(),
                        Set.of(field.getJsonName()),
                        Set.of(Integer.toString(field.getNumber())),
                        () -> defaultJson(field),
                        types(field)))
                .toList();
    }

    private static List<DeclaredType> types(FieldDescriptor field) {
        if (field.isMapField()) {
            return List.of(new DeclaredType.MapOf(types(field.getMessageType().findFieldByNumber(2))));
        }
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                ? List.of(new DeclaredMessage(field.getMessageType()))
                : List.of();
    }

    /** A field with presence has a default only if it declares one. */
    private static Optional<String> defaultJson(FieldDescriptor field) {
        if (field.isRepeated()) {
            return Optional.of(field.isMapField() ? "{}" : "[]");
        }
        if (field.hasPresence() && !field.hasDefaultValue()) {
            return Optional.empty();
        }
        try {
            JsonText text = new JsonText();
            new MessageJsonWriter(text.generator(), JsonForm.PLAIN, field.getFile())
                    .value(field, field.getDefaultValue());
            return Optional.of(text.complete());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
