package io.millrace.feature.schemas.service;

import io.millrace.common.Clock;
import io.millrace.common.memory.HeapAccount;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.feature.schemas.coordinator.SchemaEvent;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.partition.service.ProduceValidator;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;

/** Wires together a broker's schema registry. It costs nothing until {@code _schemas} exists. Immutable. */
public final class SchemaRegistryModule {
    private static final int WORKERS = 2;

    private final SchemaRegistryReplica replica;
    private final SchemaService service;
    private final Registrations registrations;
    private final SchemaLookup lookup;
    private final ProduceValidator validation;

    /**
     * Creates a broker's registry.
     *
     * @param shards the coordinator of {@code _schemas} while this broker leads it
     */
    public SchemaRegistryModule(
            Vertx vertx,
            Clock clock,
            SchemaLog log,
            CoordinatorDirectory<SchemaEvent> shards,
            InternalTopicService topics,
            HeapAccount heap,
            UsedSchemaIds usedIds) {
        WorkerExecutor workers = vertx.createSharedWorkerExecutor("millrace-schemas", WORKERS);
        SchemaRegistryReplica copy = new SchemaRegistryReplica(vertx, workers, log, heap, usedIds);
        this.replica = copy;
        SchemaTexts texts = new SchemaTexts(log, copy);
        ParsedSchemas parsed = new ParsedSchemas(copy, texts, workers);
        this.service = new SchemaService(copy, texts, parsed, shards, new RegistryTopic(log, topics));
        this.registrations = new Registrations(vertx, clock, copy, service, parsed, workers, usedIds);
        this.lookup = new KnownSchemas(copy, parsed);
        this.validation = new SchemaValidation(copy, lookup);
    }

    /** Starts storing the highest schema IDs in the cluster metadata, if this broker leads {@code _schemas}. */
    public void storeUsedIds() {
        replica.storeUsedIds();
    }

    public SchemaService service() {
        return service;
    }

    public Registrations registrations() {
        return registrations;
    }

    /** Returns the validator for topics that have schema validation enabled. */
    public ProduceValidator validation() {
        return validation;
    }

    /** Returns the lookup of schemas by the IDs in records. */
    public SchemaLookup lookup() {
        return lookup;
    }
}
