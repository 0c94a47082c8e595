package io.millrace.partition.service;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.config.topic.SchemaChecks;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Validates records before they are appended to topics that enable validation. Implementations must be thread-safe. */
@FunctionalInterface
public interface ProduceValidator {
    /** Accepts all records. */
    ProduceValidator NONE = (topic, records, checks) -> Future.succeededFuture(Optional.empty());

    /** Rejects all records, so that a build without a schema registry does not ignore a topic's validation configs. */
    ProduceValidator UNAVAILABLE = (topic, records, checks) -> Future.succeededFuture(Optional.of(new OperationError(
            Reason.INVALID_RECORD,
            "Topic " + topic + " accepts only records with registered schemas, and this build has no schema registry."
                    + " Disable schema validation in the topic's configs.")));

    /**
     * Returns the reason for rejecting the records, or empty to accept them. Completes immediately if no lookup is
     * needed.
     *
     * @param records whole batches, not yet validated; read but not retained
     */
    Future<Optional<OperationError>> validate(String topic, ByteBuffer records, SchemaChecks checks);
}
