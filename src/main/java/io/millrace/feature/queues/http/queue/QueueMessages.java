package io.millrace.feature.queues.http.queue;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.DeliveryFailure;
import io.millrace.http.app.AppRecord;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.http.json.Required;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests and responses of queues. */
final class QueueMessages {
    private static final String RECEIPTS = "The receipts of 1 to " + QueueResource.MAX_RECORDS + " records";
    private static final long MAX_LOCK_MS = 12 * 3_600_000L;
    private static final String LOCK = "How long the records stay locked, in milliseconds";

    record QueueRecord(
            @JsonUnwrapped AppRecord record,

            @Doc("The ID of the topic, which differs from that of a deleted topic with the same name")
            String topicId,

            @Doc("The number of deliveries, including this one")
            int deliveryCount,

            @Doc("Identifies this delivery in an acknowledgement")
            String receipt) {}

    record ReceivedRecords(
            @Doc("Empty if no record became available during the wait")
            List<QueueRecord> records,

            @Doc(LOCK) int lockMs,

            @Doc("The receipts in `accept` that were no longer valid, if any. The others were accepted")
            @JsonInclude(NON_EMPTY)
            @Nullable
            List<String> expiredReceipts) {}

    record Receive(
            @Doc("The receipts of up to " + QueueResource.MAX_RECORDS + " records to accept first") @Nullable
            List<String> accept) {}

    record ExtendReceipts(
            @Doc(RECEIPTS) @Required List<String> receipts,

            @Doc(LOCK + ", from now. The default is the group's `share.record.lock.duration.ms`")
            @Range(min = 1, max = MAX_LOCK_MS)
            @Nullable
            Long lockMs) {}

    record Receipts(@Doc(RECEIPTS) @Required List<String> receipts) {}

    record ReleaseReceipts(
            @Doc(RECEIPTS) @Required List<String> receipts,

            @Doc("The time until redelivery, in milliseconds, at most 24 hours. The default is the group's backoff")
            @Range(min = 0, max = Acknowledgement.MAX_BACKOFF_MS)
            @Nullable
            Long delayMs,

            @Doc("The error that the records show if they reach the delivery limit, truncated to "
                    + DeliveryFailure.MAX_ERROR_CHARS + " characters")
            @Nullable
            String reason,

            @Doc(
                    "False if this delivery does not count toward the delivery limit, as when the worker is stopping."
                            + " There is then no backoff unless `delay_ms` is set, and `reason` is not stored. The default is true")
            @Nullable
            Boolean countAttempt) {}

    record RejectReceipts(
            @Doc(RECEIPTS) @Required List<String> receipts,

            @Doc("The error to store with the DLQ records, truncated to " + DeliveryFailure.MAX_ERROR_CHARS
                    + " characters")
            @Nullable
            String reason) {}

    record AcknowledgedReceipts(
            @Doc("The number of distinct receipts") int acknowledged,

            @Doc(LOCK + ". Only after `extend`") @JsonInclude(NON_NULL) @Nullable
            Integer lockMs) {}

    record ReceiptProblem(
            @Doc("Always `about:blank`") String type,
            @Doc("The name of the error") String title,
            @Doc("The HTTP status") int status,
            @Doc("What happened") String detail,
            @Doc("A more specific code than the status") int errorCode,
            @Doc("The same as `detail`") String message,

            @Doc("The receipts that are no longer valid. The others were acknowledged") @JsonInclude(NON_NULL) @Nullable
            List<String> expiredReceipts) {}

    private QueueMessages() {}
}
