package io.millrace.feature.schemas.json;

import io.millrace.feature.schemas.type.Shape;
import io.millrace.filter.DeclaredType;
import java.util.List;

/** An object in a JSON schema as filters and masks see it. JSON Schema has no renames, and readers apply no defaults. Immutable. */
final class DeclaredObject implements DeclaredType {
    private final Shape.Fields shape;

    private DeclaredObject(Shape.Fields shape) {
        this.shape = shape;
    }

    static List<DeclaredType> in(Shape shape) {
        if (shape instanceof Shape.Elements list) {
            return in(list.element());
        }
        if (shape instanceof Shape.Entries map) {
            return List.of(new DeclaredType.MapOf(in(map.value())));
        }
        return shape instanceof Shape.Fields object ? List.of(new DeclaredObject(object)) : List.of();
    }

    @Override
    public List<Field> fields() {
        return shape.fields().stream()
                .map(field -> Field.named(field.name(), in(field.shape())))
                .toList();
    }
}
