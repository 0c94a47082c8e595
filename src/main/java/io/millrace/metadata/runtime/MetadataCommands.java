package io.millrace.metadata.runtime;

import io.millrace.common.Outcome;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.controller.Decision;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Port for submitting metadata commands to the controller. Callable from any thread; futures complete on the caller's
 * context.
 */
public interface MetadataCommands {
    /** A command to evaluate. It may be evaluated again if another commit intervenes. */
    @FunctionalInterface
    interface Command<R> {
        Decision<R> decide(ClusterState state);
    }

    /**
     * Evaluates a command and commits its changes.
     *
     * @return the result, once the changes are durable and applied on this broker; an error if they could not be made
     *     durable, the request has expired, the queue is full, or the broker is shutting down. Only after a timeout or
     *     a storage error can the changes still take effect, and the message then says so.
     */
    <R> Future<Outcome<R>> submit(Command<R> command);

    /** Returns the IDs of the brokers whose processes are running. Without a membership, all are assumed to be. */
    default Set<Integer> liveBrokers(ClusterState state) {
        return state.image().brokers().keySet();
    }

    /** Returns the highest feature level of each running broker. Without a membership, all are assumed to run this version. */
    default Map<Integer, Integer> supportedLevels(ClusterState state) {
        return liveBrokers(state).stream().collect(Collectors.toMap(nodeId -> nodeId, nodeId -> ChangeKind.HIGHEST));
    }
}
