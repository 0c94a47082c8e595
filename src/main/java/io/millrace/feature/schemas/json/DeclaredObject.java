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
        return switch (shape) {
            case Shape.Elements list -> in(list.element());
            case Shape.Entries map -> List.of(new DeclaredType.MapOf(in(map.value())));
            case Shape.Fields object -> List.of(new DeclaredObject(object));
            case Shape.Primitive _, Shape.Decimal _ -> List.of();
        };
    }

    @Override
    public List<Field> fields() {
        return shape.fields().stream()
                .map(field -> Field.named(field.name(), in(field.shape())))
                .toList();
    }
}
