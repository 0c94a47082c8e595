package io.millrace.feature.schemas.payload;

import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.filter.DeclaredType;
import io.millrace.filter.FieldHistory;
import java.util.List;
import java.util.stream.Stream;

/** Combines the versions of a schema into a {@link FieldHistory}. Stateless. */
final class SchemaHistories {
    private SchemaHistories() {}

    static FieldHistory of(ParsedSchema writer, List<ParsedSchema> newestFirst) {
        List<ParsedSchema> versions = Stream.concat(newestFirst.stream(), Stream.of(writer))
                .distinct()
                .toList();
        // A later version of a Protobuf file can have another message in the first place.
        List<DeclaredType> roots = versions.stream()
                .flatMap(version ->
                        writer.name().flatMap(version::namedType).map(List::of).orElseGet(version::rootTypes).stream())
                .toList();
        return FieldHistory.of(
                new FieldHistory.Types(writer.rootTypes(), roots),
                name -> writer.namedType(name)
                        .map(written -> new FieldHistory.Types(
                                List.of(written),
                                versions.stream()
                                        .flatMap(version -> version.namedType(name).stream())
                                        .toList())));
    }
}
