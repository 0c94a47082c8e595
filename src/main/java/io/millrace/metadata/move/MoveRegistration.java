package io.millrace.metadata.move;

import io.millrace.common.PartitionId;
import java.util.List;
import java.util.Optional;

/**
 * A move that the balancer started. Immutable.
 *
 * @param topic the topic's name, which the history shows even after the topic is deleted
 * @param from the replicas before the move, preferred leader first
 * @param to the replicas after the move; the same brokers in another order if only the leader moves
 * @param reason the name of the planner's reason, stored as text so that later versions can add reasons
 * @param explanation the measurements behind the reason, as a sentence
 * @param sizeBytes the bytes to replicate, as estimated at the start
 * @param end empty while the move is in flight
 */
public record MoveRegistration(
        PartitionId partition,
        String topic,
        List<Integer> from,
        List<Integer> to,
        String reason,
        String explanation,
        long sizeBytes,
        long startedMs,
        Optional<End> end) {

    public MoveRegistration {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    /** How a move ended. The names are stored in the metadata log. */
    public enum Result {
        COMPLETED,
        /** The balancer gave up and restored the original replicas. */
        CANCELED,
        /** The partition was reassigned or deleted by another command. */
        SUPERSEDED
    }

    /**
     * The end of a move. Immutable.
     *
     * @param message why the move did not complete; empty if it did
     */
    public record End(Result result, long timeMs, String message) {}

    /** Returns the brokers that get a new replica; empty if only the leader moves. */
    public List<Integer> adding() {
        return to.stream().filter(broker -> !from.contains(broker)).toList();
    }

    /** Returns whether the move gives this broker a new replica. */
    public boolean adds(int broker) {
        return to.contains(broker) && !from.contains(broker);
    }

    public MoveRegistration ended(Result result, long timeMs, String message) {
        Optional<End> ended = Optional.of(new End(result, timeMs, message));
        return new MoveRegistration(partition, topic, from, to, reason, explanation, sizeBytes, startedMs, ended);
    }
}
