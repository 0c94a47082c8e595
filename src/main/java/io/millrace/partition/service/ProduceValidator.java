package io.millrace.partition.service;

import io.millrace.common.OperationError;
import io.millrace.common.config.SchemaChecks;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Validates records before they are appended to topics that enable validation. Implementations must be thread-safe. */
@FunctionalInterface
public interface ProduceValidator {
    /** Accepts all records. */
    ProduceValidator NONE = (topic, records, checks) -> Future.succeededFuture(Optional.empty());

    /**
     * Returns the reason for rejecting the records, or empty to accept them. Completes immediately if no lookup is
     * needed.
     *
     * @param records whole batches, not yet validated; read but not retained
     */
    Future<Optional<OperationError>> validate(String topic, ByteBuffer records, SchemaChecks checks);
}
