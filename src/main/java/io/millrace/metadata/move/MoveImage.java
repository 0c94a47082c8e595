package io.millrace.metadata.move;

import io.millrace.common.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The balancer's moves. They are part of the metadata, so that a new controller continues them and every broker knows
 * which replicas to throttle. Immutable.
 *
 * @param inFlight the moves that have not ended, at most one per partition
 * @param history the last {@link #MAX_HISTORY} moves that ended, oldest first
 */
public record MoveImage(Map<PartitionId, MoveRegistration> inFlight, List<MoveRegistration> history) {
    public static final MoveImage NONE = new MoveImage(Map.of(), List.of());
    public static final int MAX_HISTORY = 1_000;

    public MoveImage {
        inFlight = Map.copyOf(inFlight);
        history = List.copyOf(history);
    }

    /** Returns a copy in which the move has started or, if it has an end, has ended. */
    public MoveImage with(MoveRegistration move) {
        Map<PartitionId, MoveRegistration> moving = new HashMap<>(inFlight);
        if (move.end().isEmpty()) {
            moving.put(move.partition(), move);
            return new MoveImage(moving, history);
        }
        moving.remove(move.partition());
        List<MoveRegistration> ended = new ArrayList<>(history);
        if (!ended.contains(move)) {
            ended.add(move);
        }
        return new MoveImage(moving, ended.subList(Math.max(0, ended.size() - MAX_HISTORY), ended.size()));
    }
}
