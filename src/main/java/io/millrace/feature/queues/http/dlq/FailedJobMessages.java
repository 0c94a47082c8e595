package io.millrace.feature.queues.http.dlq;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.PlanId;
import io.millrace.http.app.AppRecord;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests and responses of {@link FailedJobResource}. */
final class FailedJobMessages {
    record FailedJob(
            @JsonUnwrapped AppRecord record,
            @Doc("Identifies this failure in a redrive") String id,

            @Doc("The ID of the topic in which the record failed, if it is known") @Nullable
            String topicId,

            @Doc("`delivery-limit`, `rejected`, `expired`, `compacted`, or `nack` if an operator moved the record")
            String reason,

            @Doc("The reason that the worker gave, or empty")
            String error,

            @Doc("The number of deliveries") int deliveryCount,

            @Doc("When the record failed, in milliseconds since the epoch")
            long failedAt) {}

    record FailedJobs(
            @Doc("The records with their original partition, offset and timestamp")
            List<FailedJob> records,

            @Doc("The `from` of the next page, or null at the end") @Nullable
            String next,

            @Doc("Why records that have failed may not be listed yet. Only the first page has any. Repeat the request")
            List<String> warnings) {}

    record RedriveJobs(
            @Doc("The IDs of 1 to " + FailedJobResource.MAX_JOBS + " failed records") @Nullable
            List<String> ids,

            @Doc("Selects all failed records instead") boolean all,

            @Doc("Whether a record stays failed if it could only be appended to the topic as a copy")
            boolean inPlaceOnly) {}

    record JobRedrivePlan(
            @Doc("The IDs of the records that are delivered again to this queue only")
            List<String> inPlace,

            @Doc(
                    "The IDs of the records that are appended to the topic as copies, because retention has deleted the originals")
            List<String> copies,

            @Doc("The other groups that are known to read the topic. Every group gets the copies")
            List<String> readBy,

            @Doc(PlanId.FIELD) String planId) {}

    record RedrivenJobs(
            @Doc("The number of records that are delivered again")
            long redriven,

            @Doc("Why other records could not be redriven. They stay failed")
            List<String> failures,

            @Doc(
                    "False if selected records are left that another request may redrive, as after a timeout or a leader change. Repeat the request")
            boolean complete,

            @Doc("Only in a dry run") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            JobRedrivePlan plan) {}

    private FailedJobMessages() {}
}
