package io.millrace.feature.queues.http.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.http.records.RecordKeyJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The look-ahead of a key-ordered share partition. Immutable. */
public record ShareLookAhead(
        int records,

        @Doc("Records that wait for an earlier record with their key")
        int waiting,

        @Doc("Whether the leader has stopped reading new records")
        boolean full,

        @Doc("The keys with the most waiting records") List<BlockingKey> blockingKeys) {
    /** A key and its first uncompleted record. The key's fields are absent unless the caller may view the topic's records. */
    public record BlockingKey(
            @JsonUnwrapped @Nullable RecordKeyJson visibleKey,
            @OneOf({"full", "masked", "none"}) String keyAccess,
            long offset,

            @OneOf({"available", "acquired", "backoff", "awaiting_dlq", "completed"})
            String state,

            int deliveries,
            @Nullable String member,
            @Nullable String client,
            int waiting) {
        public BlockingKey {
            visibleKey =
                    keyAccess.equals("none") ? null : visibleKey; // Jackson never reads an unwrapped record as null.
        }
    }
}
