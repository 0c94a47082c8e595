package io.millrace.testkit;

import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** A registry without schemas. */
public final class NoSchemas implements SchemaLookup {
    @Override
    public Optional<ParsedSchema> cached(int id) {
        return Optional.empty();
    }

    @Override
    public Future<Optional<ParsedSchema>> find(int id) {
        return Future.succeededFuture(Optional.empty());
    }

    @Override
    public Future<Optional<ParsedSchema>> find(UUID guid) {
        return Future.succeededFuture(Optional.empty());
    }

    @Override
    public SchemaLookup restrictedTo(Predicate<SubjectName> subjects) {
        return this;
    }

    @Override
    public Future<Optional<Latest>> latest(String subject) {
        return Future.succeededFuture(Optional.empty());
    }
}
