package io.millrace.feature.tiering.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A topic's data in remote and local storage, and its cost. Immutable. */
public record TopicStorage(
        String topic,
        boolean enabled,
        long remoteBytes,
        long storeObjects,
        double costPerMonth,
        long diskBytes,
        long waitingBytes,
        @Nullable Long nextCopyInMs,
        List<Outage> remoteErrors,
        List<Partition> partitions,

        @Doc("IDs of the brokers that did not respond. If any are listed, the result may be incomplete")
        List<Integer> unresponsiveBrokers,

        @JsonInclude(NON_NULL) @Nullable Requests clusterRequests) {
    /** The local values are absent if the leader did not report them. */
    public record Partition(
            int partition,
            @JsonInclude(NON_NULL) @Nullable Long startOffset,
            @JsonInclude(NON_NULL) @Nullable Long diskStartOffset,
            @JsonInclude(NON_NULL) @Nullable Long diskBytes,
            @JsonInclude(NON_NULL) @Nullable Long waitingBytes,
            @Nullable Long nextCopyInMs,
            @Nullable Long storeEndOffset,
            long remoteBytes,
            long storeObjects) {}

    public record Outage(int broker, long seconds, @Nullable String reason) {}

    /** Cluster-wide, because a backup bundle contains data of many topics. */
    public record Requests(
            long writesPerMonth,
            long listsPerMonth,
            long readsPerMonth,
            double costPerMonth,
            long windowMs,

            @Doc("IDs of the brokers that did not respond. If any are listed, the result may be incomplete")
            List<Integer> unresponsiveBrokers) {}
}
