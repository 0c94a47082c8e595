package io.millrace.feature.mirror.http;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress of a link. Immutable. */
public record LinkStatus(
        @JsonUnwrapped LinkSettings settings,
        long mirroringTopics,
        long promotedTopics,
        long lagRecords,
        long lagMs,
        boolean lagKnown,
        long stalledPartitions,
        List<Failure> errors,
        @Doc("Empty in the list of all links") List<Topic> topics,

        @Doc("IDs of the brokers that did not respond. If any are listed, the result may be incomplete")
        List<Integer> unresponsiveBrokers)
        implements MirrorLag {
    /** The topic is empty for an error of the whole link. */
    public record Failure(
            String topic,
            @OneOf({"sync", "offsets", "left_behind"}) String kind,
            String error) {}

    public record Topic(
            String topic,

            @Doc("follows for a mirror topic, own for a promoted one") @OneOf({"follows", "own"})
            String state,

            long lagRecords,
            long lagMs,
            boolean lagKnown,
            long end,
            long bytes,
            long sourceEnd,
            List<Partition> partitions)
            implements MirrorLag {
        public boolean isMirroring() {
            return state.equals("follows");
        }
    }

    public record Partition(
            int partition,
            long end,
            long bytes,
            @Nullable Long sourceEnd,
            long lagRecords,
            long lagMs,
            boolean lagKnown,
            boolean initialSync,
            @Nullable String error)
            implements MirrorLag {}
}
