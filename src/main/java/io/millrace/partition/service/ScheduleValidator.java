package io.millrace.partition.service;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Validates records before they are appended to a schedule topic. Implementations must be thread-safe. */
@FunctionalInterface
public interface ScheduleValidator {
    /** Rejects all records, so that a build without schedules does not accept records that it would never deliver. */
    ScheduleValidator UNAVAILABLE = (topic, records) -> Future.succeededFuture(
            Optional.of(
                    new OperationError(
                            Reason.INVALID_RECORD,
                            "Topic " + topic
                                    + " is a schedule topic, and this build does not deliver scheduled records. Run a build that includes schedules.")));

    /**
     * Returns the reason for rejecting the records, or empty to accept them.
     *
     * @param records one batch, not yet validated; read but not retained
     */
    Future<Optional<OperationError>> validate(String topic, ByteBuffer records);
}
