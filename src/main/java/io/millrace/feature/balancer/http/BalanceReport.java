package io.millrace.feature.balancer.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The balancer's state, moves, plan and history. Immutable. */
public record BalanceReport(
        String mode,
        String state,
        String message,
        long bytesPerSecond,
        List<UnderloadedBroker> underloaded,
        List<WaitReason> waits,
        Moves inFlight,
        Moves plan,
        Moves history,
        @Doc("ID of the broker that handled the request") int answeredBy) {
    public record UnderloadedBroker(int broker, int replicas, int meanReplicas, String message) {}

    public record WaitReason(
            String cause,
            @Nullable Integer broker,
            @Nullable String example,
            String explanation) {}

    public record Moves(
            int total,
            List<Move> moves,

            @Doc("Whether the plan shows what balance=on would do") @JsonInclude(NON_NULL) @Nullable
            Boolean preview) {}

    public record Move(
            String topic,
            int partition,
            @OneOf({"leader", "replica"}) String kind,
            List<Integer> from,
            List<Integer> to,
            long sizeBytes,
            String reason,
            String explanation,
            @JsonInclude(NON_NULL) @Nullable Long startedMs,

            @Doc("Lag of the new replica of a move in flight, if it is known") @Nullable
            Long lag,

            @JsonInclude(NON_NULL) @Nullable Long endedMs,
            @JsonInclude(NON_NULL) @Nullable String result,
            @Nullable String message) {}
}
