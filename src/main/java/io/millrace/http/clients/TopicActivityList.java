package io.millrace.http.clients;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.Page;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of topics with their last use, the longest unused first. */
public record TopicActivityList(
        @JsonUnwrapped Page.Position position,
        List<LastUse> topics,
        @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {

    /** The last use of one topic, by the clocks of the brokers. */
    public record LastUse(
            String topic,
            @Doc("Null if no write has been seen") @Nullable Long lastWriteMs,

            @Doc("When records were last read; null if no read has been seen") @Nullable
            Long lastReadMs,

            @Doc("Earlier use may be unknown") long trackedSinceMs,

            @Doc("How long the topic has been unused at least; null if a broker with a replica did not respond")
            @Nullable
            Long unusedMs,

            @Doc(
                    "Open connections of Kafka clients that have used the topic, including consumers that wait for records")
            int connections) {}
}
