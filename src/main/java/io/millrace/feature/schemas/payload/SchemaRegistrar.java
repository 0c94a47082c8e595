package io.millrace.feature.schemas.payload;

import io.millrace.feature.schemas.type.SchemaType;
import io.vertx.core.Future;

/** Registers the inline schemas of produce requests. */
@FunctionalInterface
public interface SchemaRegistrar {

    /** Registers a schema unless it already exists, and returns its ID. Fails with the registry's error. */
    Future<Integer> register(String subject, SchemaType type, String text);
}
