package io.millrace.metadata.balance;

import io.millrace.common.TopicPartition;
import io.millrace.metadata.balance.BalancePlan.Cancellation;
import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.balance.Move.Kind;
import io.millrace.metadata.balance.Move.Reason;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A plan while it is being made. Each move that is added is applied to the fleet. */
final class Draft {
    /** Bounds the metadata commit that a plan causes, and the work of making it. */
    private static final int MAX_MOVES_OF_A_KIND = 200;

    private final Fleet fleet;
    private final List<Move> moves = new ArrayList<>();
    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
    private final List<Cancellation> cancellations = new ArrayList<>();
    private final Map<WaitKey, Wait> waits = new LinkedHashMap<>();

    private boolean waitsForMoves;

    private record WaitKey(Cause cause, Optional<Integer> broker) {}

    Draft(Fleet fleet) {
        this.fleet = fleet;
    }

    boolean isFull(Kind kind) {
        return counts.getOrDefault(kind, 0) >= MAX_MOVES_OF_A_KIND;
    }

    /** Returns whether the plan has moves, or moves that wait for others. */
    boolean hasWork() {
        return !moves.isEmpty() || waitsForMoves;
    }

    void move(Kind kind, int partition, Broker from, Broker to, Reason reason, String explanation) {
        List<Integer> before = fleet.partitions.registration(partition).replicas();
        List<Integer> after = new ArrayList<>(before);
        if (kind == Kind.LEADER) {
            after.remove(Integer.valueOf(to.id));
            after.add(0, to.id);
        } else {
            after.set(after.indexOf(from.id), to.id);
        }
        Move move = new Move(
                fleet.partitions.id(partition),
                fleet.partitions.name(partition).topic(),
                kind,
                from.id,
                to.id,
                before,
                after,
                kind == Kind.LEADER ? 0 : fleet.partitions.sizeBytes(partition),
                reason,
                explanation);
        moves.add(move);
        counts.merge(kind, 1, Integer::sum);
        fleet.apply(partition, move, from, to);
    }

    void cancel(Move move, String explanation) {
        cancellations.add(new Cancellation(move, explanation));
    }

    void waitFor(Cause cause, Broker broker, String explanation) {
        waitFor(cause, Optional.of(broker.id), Optional.empty(), explanation);
    }

    void waitFor(Cause cause, Optional<Integer> broker, Optional<TopicPartition> example, String explanation) {
        waits.putIfAbsent(new WaitKey(cause, broker), new Wait(cause, broker, example, explanation));
    }

    void waitForMovesInFlight() {
        waitsForMoves = true;
    }

    BalancePlan plan() {
        if (waitsForMoves) {
            waitFor(
                    Cause.MOVES_IN_FLIGHT,
                    Optional.empty(),
                    Optional.empty(),
                    "Further moves wait until the current ones have completed.");
        }
        return new BalancePlan(moves, cancellations, List.copyOf(waits.values()));
    }
}
