package io.millrace.metadata.service;

import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Evaluates metadata commands without committing them, for dry runs. Stateless and thread-safe. */
public final class DryRunMetadata implements MetadataCommands {
    private final MetadataCommands metadata;

    public DryRunMetadata(MetadataCommands metadata) {
        this.metadata = metadata;
    }

    @Override
    public <R> Future<Outcome<R>> submit(Command<R> command) {
        Command<R> harmless = state -> {
            Decision<R> decision = command.decide(state);
            return new Decision<>(List.of(), decision.reply());
        };
        return metadata.submit(harmless);
    }

    @Override
    public Set<Integer> liveBrokers(ClusterState state) {
        return metadata.liveBrokers(state);
    }

    @Override
    public Map<Integer, Integer> supportedLevels(ClusterState state) {
        return metadata.supportedLevels(state);
    }
}
