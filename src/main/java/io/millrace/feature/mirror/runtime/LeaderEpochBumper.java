package io.millrace.feature.mirror.runtime;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.controller.SourceLeaderEpoch;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bumps the leader epochs of mirror partitions to match the source, batching many into one commit. Thread-safe because
 * all state is confined to one context. Bounded by the partitions mirrored on this broker.
 */
final class LeaderEpochBumper {
    private static final Logger log = LoggerFactory.getLogger(LeaderEpochBumper.class);

    private final MetadataCommands metadata;
    private final Context context;
    private final Map<PartitionId, SourceLeaderEpoch> waiting = new LinkedHashMap<>();
    private boolean inFlight;

    LeaderEpochBumper(MetadataCommands metadata, Context context) {
        this.metadata = metadata;
        this.context = context;
    }

    /** Requests a bump. The caller checks later and retries if it has not happened. */
    void bump(SourceLeaderEpoch term) {
        context.runOnContext(ignored -> {
            waiting.put(new PartitionId(term.topicId(), term.partition()), term);
            submit();
        });
    }

    private void submit() {
        if (inFlight || waiting.isEmpty()) {
            return;
        }
        List<SourceLeaderEpoch> terms = List.copyOf(waiting.values());
        waiting.clear();
        inFlight = true;
        metadata.submit(state -> MirrorDecisions.raiseLeaderEpochs(state, terms))
                .onComplete(done -> {
                    inFlight = false;
                    if (done.succeeded() && done.result() instanceof Outcome.Refused<Integer> refused) {
                        log.info(
                                "Failed to bump the leader epochs of {} mirror partitions, will retry: {}",
                                terms.size(),
                                refused.error().message());
                    }
                    submit();
                });
    }
}
