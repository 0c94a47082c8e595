package io.millrace.feature.resources.plan;

import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.Decision;
import java.util.List;
import java.util.function.Supplier;

/** How a change is carried out. Immutable. */
public sealed interface Action {

    /** A metadata command. Consecutive commands with the same decider share one commit. */
    record Metadata<C>(Decider<C> decider, C command) implements Action {}

    /** Blocking work that cannot be previewed. */
    record Call(Supplier<Outcome<?>> work) implements Action {}

    /** Evaluates commands of one type, for a preview and for the commit alike. */
    @FunctionalInterface
    interface Decider<C> {
        /** Returns a decision whose reply has one outcome for each command. */
        Decision<? extends List<? extends Outcome<?>>> decide(
                Controller controller, ClusterState state, List<C> commands);
    }
}
