package io.millrace.feature.queues.http.model;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress of a share group in one partition. Immutable. */
public record SharePartitionProgress(
        String topic,
        int partition,
        @Nullable Long startOffset,
        @JsonUnwrapped @Nullable Activity activity,
        @Nullable Long lag) {
    public
    SharePartitionProgress { // Jackson never reads an unwrapped record as null. A leader always reports its end offset.
        activity = activity == null || activity.endOffset() == null ? null : activity;
    }

    /** The state that the leader has while the partition is being consumed. */
    public record Activity(
            Long endOffset,
            long inFlight,
            long released,

            @Doc("Number of released records that are in backoff")
            long inBackoff,

            long awaitingDeadLetter,
            @Nullable Long oldestLockLeftMs,
            List<Consumer> consumers,
            List<Attempts> attempts,

            @Doc("Present with share.ordering=key") @JsonInclude(NON_NULL) @Nullable
            ShareLookAhead lookAhead) {}

    /** The number of records that a member has acquired. */
    public record Consumer(String member, String client, long records) {}

    /** The number of uncompleted records with one delivery count. */
    public record Attempts(int deliveries, long records) {}
}
