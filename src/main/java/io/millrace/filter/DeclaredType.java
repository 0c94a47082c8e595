package io.millrace.filter;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A record, message or map that a schema declares. Instances for the same recursive declaration are equal. Immutable.
 */
public interface DeclaredType {
    /** The name of a map's only field, which stands for all of its keys. */
    String ANY_KEY = "*";

    List<Field> fields();

    /** Returns whether a type at the same place in another version of the schema describes the same kind of value. */
    default boolean isVersionOf(DeclaredType other) {
        return true;
    }

    /**
     * A field of a type.
     *
     * @param aliases its other names
     * @param identities fields of different versions are the same field if they share one, such as a Protobuf field number
     * @param defaultJson the value that a reader gets if the writer did not have the field
     * @param types what the field can hold, directly or in arrays and unions; none for scalars and for undeclared content
     */
    record Field(
            String name,
            Set<String> aliases,
            Set<String> identities,
            Supplier<Optional<String>> defaultJson,
            List<DeclaredType> types) {
        /** Returns a field that has only its name to identify it, and no default. */
        public static Field named(String name, List<DeclaredType> types) {
            return new Field(name, Set.of(), Set.of(name), Optional::empty, types);
        }

        Stream<String> names() {
            return Stream.concat(Stream.of(name), aliases.stream());
        }
    }

    /** A map with values of these types. */
    record MapOf(List<DeclaredType> values) implements DeclaredType {
        @Override
        public List<Field> fields() {
            return List.of(Field.named(ANY_KEY, values));
        }
    }
}
