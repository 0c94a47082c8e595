package io.millrace.server.bootstrap;

import io.millrace.log.directory.StorageException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.millrace.metadata.store.CommitUnknownException;
import java.io.IOException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits metadata changes during startup, before the broker has a controller. A change is recomputed and retried if it
 * loses a race or its outcome is unknown, which can happen while the cluster membership changes. Each decision must
 * therefore detect from the state whether it has already been applied. Confined to the startup thread.
 */
final class StartupCommits {
    private static final Logger log = LoggerFactory.getLogger(StartupCommits.class);
    private static final int MAX_TIMEOUTS = 100;

    private final ClusterStore store;
    private final int nodeId;

    StartupCommits(ClusterStore store, int nodeId) {
        this.store = store;
        this.nodeId = nodeId;
    }

    /** Computes a change from the current state and commits it. */
    <R> R commit(Function<ClusterState, Decision<R>> decide) throws IOException {
        ClusterState state = store.state();
        int timeouts = 0;
        for (int attempt = 0; attempt - timeouts < ClusterStore.MAX_CONFLICTS; attempt++) {
            Decision<R> decision = decide.apply(state);
            if (decision.changes().isEmpty()) {
                return decision.reply();
            }
            try {
                switch (store.commit(decision.changes(), state.image().version())) {
                    case CommitOutcome.Committed _ -> {
                        return decision.reply();
                    }
                    case CommitOutcome.Conflict conflict -> state = conflict.current();
                }
            } catch (CommitUnknownException nobodyKnows) {
                // Keep retrying for a long time: a broker that gives up is missing from the majority that the others
                // are waiting for.
                if (nobodyKnows.isFatal() || ++timeouts == MAX_TIMEOUTS) {
                    throw nobodyKnows;
                }
                log.warn("{}. Broker {} is retrying", nobodyKnows.getMessage(), nodeId);
                state = store.state();
            }
        }
        ClusterImage image = state.image();
        throw new StorageException(
                "The metadata changed %s times while broker %s was starting (version %s). Start the broker again."
                        .formatted(ClusterStore.MAX_CONFLICTS, nodeId, image.version()));
    }
}
