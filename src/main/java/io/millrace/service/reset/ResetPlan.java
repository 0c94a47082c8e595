package io.millrace.service.reset;

import io.millrace.common.EpochSeconds;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The committed offsets that a reset would store. Each is within its partition's range. Immutable. */
public record ResetPlan(List<Change> changes, List<Move> moves) {
    /** A committed offset or a timestamp lookup that does not exist. */
    public static final long NONE = -1;

    /**
     * The offsets of a partition when the plan is made.
     *
     * @param atTimestamp the first offset at the time of a {@link ResetTarget.Timestamp}
     */
    public record Bounds(TopicPartition partition, long start, long endExclusive, long committed, long atTimestamp) {
        long clamp(long offset) {
            return Math.max(start, Math.min(offset, endExclusive));
        }
    }

    /** The committed offset of a partition before and after the reset. */
    public record Change(
            String topic, int partition, @Nullable Long before, long offset) {}

    /** The position of the group before and after a {@link Change}. Without a committed offset in range, it has consumed no record that is left. */
    public record Move(int partition, long from, long to) {
        public boolean skips() {
            return to > from;
        }

        public long offsets() {
            return Math.abs(to - from);
        }
    }

    public ResetPlan {
        moves = List.copyOf(moves);
        changes = List.copyOf(changes);
    }

    public static Outcome<ResetPlan> of(String groupId, ResetTarget target, List<Bounds> partitions) {
        if (target instanceof ResetTarget.Offset at
                && partitions.stream().allMatch(bounds -> at.offset() > bounds.endExclusive())) {
            Optional<Instant> time = EpochSeconds.asTime(at.offset());
            if (time.isPresent()) {
                return Outcome.refused(Reason.INVALID_REQUEST, timestampAsOffsetMessage(at.offset(), time.get()));
            }
        }
        List<Change> changes = new ArrayList<>();
        List<Move> moves = new ArrayList<>();
        for (Bounds bounds : partitions) {
            Long before = bounds.committed() < 0 ? null : bounds.committed();
            if (before == null && target instanceof ResetTarget.Shift shift && !shift.orFromStart()) {
                return Outcome.refused(
                        Reason.ILLEGAL_STATE,
                        "Group " + groupId + " has no committed offset to shift for " + bounds.partition() + ".");
            }
            long offset = bounds.clamp(requested(target, bounds));
            moves.add(new Move(bounds.partition().partition(), bounds.clamp(bounds.committed()), offset));
            changes.add(
                    new Change(bounds.partition().topic(), bounds.partition().partition(), before, offset));
        }
        return Outcome.done(new ResetPlan(changes, moves));
    }

    /** Returns whether the group would consume records again. */
    public boolean rewinds() {
        return changes.stream().anyMatch(change -> change.before() != null && change.offset() < change.before());
    }

    private static long requested(ResetTarget target, Bounds bounds) {
        return switch (target) {
            case ResetTarget.Offset at -> at.offset();
            case ResetTarget.Planned planned ->
                Objects.requireNonNull(planned.offsets().get(bounds.partition().partition()));
            case ResetTarget.Timestamp _ -> bounds.atTimestamp() < 0 ? bounds.endExclusive() : bounds.atTimestamp();
            case ResetTarget.Shift shift -> {
                long from = bounds.committed() < 0 ? bounds.start() : bounds.committed();
                yield from + Math.min(shift.records(), Long.MAX_VALUE - from);
            }
            case ResetTarget.Latest _ -> bounds.endExclusive();
            case ResetTarget.Earliest _ -> bounds.start();
        };
    }

    /** Such an offset would be clamped to the end, so that the group skips all records. */
    private static String timestampAsOffsetMessage(long offset, Instant time) {
        return "Offset " + offset + " is beyond the end of every partition. Did you mean the time " + time
                + "? Reset to that timestamp instead. To skip all records, reset to the latest offset.";
    }
}
