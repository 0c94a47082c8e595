package io.millrace.feature.balancer.runtime;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.MoveChanged;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.balance.Move;
import io.millrace.metadata.controller.AlterReassignment;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.ElectLeader;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts and ends moves with the controller's ordinary reassignments and elections. A move's registration is committed
 * together with its reassignment, so neither exists without the other. Called on the controller's worker.
 *
 * <p>A move adds the new replica first, and the old one is removed only when the new one is in the ISR. A cancellation
 * removes only replicas that are not in the ISR. Neither reduces the number of in-sync replicas.
 */
public final class MoveDecisions {
    private final Controller controller;

    public MoveDecisions(Controller controller) {
        this.controller = controller;
    }

    /**
     * The effect of a decision. Immutable.
     *
     * @param moves the moves that started or ended
     * @param rejections the controller's error message for each move that it did not start
     */
    record Committed(List<MoveRegistration> moves, List<String> rejections) {}

    /** Returns whether a move's reassignment is still in progress, with the target that the balancer gave it. */
    static boolean isRunning(ClusterImage image, MoveRegistration move) {
        return partition(image, move.partition())
                .filter(now -> now.reassigning() && now.targetReplicas().equals(move.to()))
                .isPresent();
    }

    /**
     * Records the end of the moves that are no longer running, and cancels the given ones.
     *
     * @param cancellations the reason to cancel each move
     */
    Decision<Committed> end(ClusterState state, Map<MoveRegistration, String> cancellations, long nowMs) {
        Draft draft = new Draft(state);
        for (MoveRegistration move : state.image().moves().inFlight().values()) {
            Optional<PartitionRegistration> partition = partition(state.image(), move.partition());
            String cancellation = cancellations.get(move);
            if (partition.isEmpty()) {
                draft.register(move.ended(Result.SUPERSEDED, nowMs, "The topic was deleted."));
            } else if (!isRunning(state.image(), move)) {
                finish(draft, move, partition.get(), nowMs);
            } else if (cancellation != null && partition.get().isr().stream().noneMatch(move::adds)) {
                cancel(draft, move, cancellation, nowMs);
            }
        }
        return draft.decision();
    }

    private void finish(Draft draft, MoveRegistration move, PartitionRegistration partition, long nowMs) {
        if (partition.reassigning() || !partition.replicas().equals(move.to())) {
            String message = "Another command changed or canceled the reassignment.";
            draft.register(move.ended(Result.SUPERSEDED, nowMs, message));
            return;
        }
        // A reassignment keeps a leader that remains a replica. If the new preferred leader is not eligible now, the
        // periodic preferred leader election takes care of it.
        if (!move.to().get(0).equals(move.from().get(0))
                && elect(draft.state, move) instanceof Outcome.Done<PartitionChanged> elected) {
            draft.apply(elected.value());
        }
        draft.register(move.ended(Result.COMPLETED, nowMs, ""));
    }

    /** A canceled reassignment leaves the replicas in another order, so a second one restores the preferred leader. */
    private void cancel(Draft draft, MoveRegistration move, String reason, long nowMs) {
        Outcome<PartitionChanged> restored = reassign(draft.state, move, Optional.empty())
                .flatMap(canceled -> reassign(draft.state.apply(List.of(canceled)), move, Optional.of(move.from())));
        draft.applyOrReject(restored, move.ended(Result.CANCELED, nowMs, reason));
    }

    /**
     * Starts the moves of a plan, unless the plan is stale. It is if the controller, a broker, a broker config or the
     * moves in flight have changed. A single move is stale if its partition has changed.
     *
     * @param planned the image that the plan is based on
     */
    Decision<Committed> start(ClusterState state, ClusterImage planned, List<Move> moves, long nowMs) {
        ClusterImage image = state.image();
        Draft draft = new Draft(state);
        boolean current = image.controllerId() == planned.controllerId()
                && image.brokers().equals(planned.brokers())
                && image.dynamicConfigs()
                        .brokers()
                        .equals(planned.dynamicConfigs().brokers())
                && image.moves().inFlight().equals(planned.moves().inFlight());
        for (Move move : current ? moves : List.<Move>of()) {
            Optional<PartitionRegistration> partition = partition(draft.state.image(), move.id());
            if (partition.equals(partition(planned, move.id()))
                    && partition
                            .filter(now -> !now.reassigning() && now.replicas().equals(move.before()))
                            .isPresent()
                    && !image.moves().inFlight().containsKey(move.id())) {
                start(draft, Moves.registration(move, nowMs));
            }
        }
        return draft.decision();
    }

    private void start(Draft draft, MoveRegistration move) {
        Outcome<PartitionChanged> reassigned = reassign(draft.state, move, Optional.of(move.to()));
        if (move.adding().isEmpty()) {
            draft.applyOrReject(
                    reassigned.flatMap(reordered -> lead(draft.state, reordered, move)),
                    move.ended(Result.COMPLETED, move.startedMs(), ""));
        } else {
            draft.applyOrReject(reassigned, move);
        }
    }

    private Outcome<PartitionChanged> lead(ClusterState state, PartitionChanged reordered, MoveRegistration move) {
        return reordered.partition().leader() == move.to().get(0)
                ? Outcome.done(reordered)
                : elect(state.apply(List.of(reordered)), move);
    }

    private Outcome<PartitionChanged> reassign(ClusterState state, MoveRegistration move, Optional<List<Integer>> to) {
        var command = new AlterReassignment(move.topic(), move.partition().partition(), to, false);
        return controller.reassign(state, List.of(command)).reply().get(0);
    }

    private Outcome<PartitionChanged> elect(ClusterState state, MoveRegistration move) {
        var command = new ElectLeader(move.topic(), move.partition().partition(), ElectLeader.Kind.PREFERRED);
        return controller.electLeaders(state, List.of(command)).reply().get(0);
    }

    private static Optional<PartitionRegistration> partition(ClusterImage image, PartitionId id) {
        return image.topic(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
    }

    /** The changes of one decision, and the partitions as they leave them. */
    private static final class Draft {
        private final List<MetadataChange> changes = new ArrayList<>();
        private final List<MoveRegistration> moves = new ArrayList<>();
        private final List<String> rejections = new ArrayList<>();
        private ClusterState state;

        Draft(ClusterState state) {
            this.state = state;
        }

        void apply(PartitionChanged change) {
            changes.add(change);
            state = state.apply(List.of(change));
        }

        void register(MoveRegistration move) {
            changes.add(new MoveChanged(move));
            moves.add(move);
        }

        void applyOrReject(Outcome<PartitionChanged> outcome, MoveRegistration move) {
            switch (outcome) {
                case Outcome.Done<PartitionChanged> done -> {
                    apply(done.value());
                    register(move);
                }
                case Outcome.Refused<PartitionChanged> refused ->
                    rejections.add(refused.error().message());
            }
        }

        Decision<Committed> decision() {
            return new Decision<>(changes, new Committed(moves, rejections));
        }
    }
}
