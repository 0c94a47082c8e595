package io.millrace.feature.schemas.service;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.config.topic.SchemaChecks;
import io.millrace.partition.service.ProduceValidator;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Accepts only records that reference a schema registered for their topic. A mismatch may be caused by a recent
 * registration, so the local replica catches up and the records are checked again. Stateless and thread-safe.
 */
final class SchemaValidation implements ProduceValidator {
    private static final int MAX_ATTEMPTS = 3;

    private final SchemaRegistryReplica replica;
    private final SchemaLookup lookup;

    SchemaValidation(SchemaRegistryReplica replica, SchemaLookup lookup) {
        this.replica = replica;
        this.lookup = lookup;
    }

    @Override
    public Future<Optional<OperationError>> validate(String topic, ByteBuffer records, SchemaChecks checks) {
        return scan(topic, records, checks, MAX_ATTEMPTS);
    }

    private Future<Optional<OperationError>> scan(String topic, ByteBuffer records, SchemaChecks checks, int rounds) {
        SchemaScan scan = new SchemaScan(topic, checks, replica.catalog(), lookup);
        scan.read(records.duplicate());
        if (scan.isValid()) {
            return Future.succeededFuture(Optional.empty());
        }
        if (rounds == 1) {
            return Future.succeededFuture(Optional.of(scan.error()));
        }
        List<Future<?>> parsed =
                List.copyOf(scan.unparsed().stream().map(lookup::find).toList());
        return replica.catchUp()
                .compose(caughtUp -> caughtUp
                        ? Future.join(parsed).transform(all -> scan(topic, records, checks, rounds - 1))
                        : Future.succeededFuture(Optional.of(unknown(topic))));
    }

    private static OperationError unknown(String topic) {
        return new OperationError(
                Reason.NOT_ENOUGH_REPLICAS,
                topic + " accepts only records with registered schemas, and the registry currently has no leader."
                        + " Retry the request.");
    }
}
