package io.millrace.feature.resources.plan;

import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.controller.AddPartitions;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Consecutive changes that are carried out together: metadata commands of one type, or a single call. Immutable. */
public record Batch(List<Change> changes) {
    /** Keeps each commit short, because the controller serves nothing else while brokers create its logs. */
    private static final int MAX_WEIGHT = 250;

    /** Splits changes into batches, in order. */
    public static List<Batch> of(List<Change> changes) {
        List<Batch> batches = new ArrayList<>();
        int begin = 0;
        int weight = 0;
        for (int index = 0; index < changes.size(); index++) {
            Action action = changes.get(index).action();
            if (index > begin
                    && (weight + weight(action) > MAX_WEIGHT
                            || !sharesDecider(changes.get(begin).action(), action))) {
                batches.add(new Batch(changes.subList(begin, index)));
                begin = index;
                weight = 0;
            }
            weight += weight(action);
        }
        if (begin < changes.size()) {
            batches.add(new Batch(changes.subList(begin, changes.size())));
        }
        return batches;
    }

    private static boolean sharesDecider(Action one, Action other) {
        return one instanceof Action.Metadata<?> first
                && other instanceof Action.Metadata<?> second
                && first.decider().equals(second.decider());
    }

    private static int weight(Action action) {
        Object command = action instanceof Action.Metadata<?> metadata ? metadata.command() : action;
        if (command instanceof CreateTopic topic) {
            return Math.max(1, topic.partitions());
        }
        return command instanceof AddPartitions added ? added.count() : 1;
    }

    /** Returns the blocking work of this batch; empty if it consists of metadata commands. */
    public Optional<Action.Call> call() {
        return changes.get(0).action() instanceof Action.Call call ? Optional.of(call) : Optional.empty();
    }

    /** Evaluates the metadata commands. The reply has one outcome for each change. */
    public Decision<List<Outcome<?>>> decide(Controller controller, ClusterState state) {
        return decide((Action.Metadata<?>) changes.get(0).action(), controller, state);
    }

    @SuppressWarnings("unchecked") // All commands have the same decider, and so the same type.
    private <C> Decision<List<Outcome<?>>> decide(Action.Metadata<C> first, Controller controller, ClusterState state) {
        List<C> commands = changes.stream()
                .map(change -> ((Action.Metadata<C>) change.action()).command())
                .toList();
        var decision = first.decider().decide(controller, state, commands);
        return new Decision<>(decision.changes(), List.copyOf(decision.reply()));
    }
}
