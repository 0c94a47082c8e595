package io.millrace.metadata.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Read-only metadata access: commands that would change the metadata are rejected, and queries are served. Stateless
 * and thread-safe.
 */
public final class ReadOnlyMetadata implements MetadataCommands {
    public static final String ERROR_MESSAGE =
            "This broker rejects changes over HTTP because http.read.only=true is set. Use a Kafka client.";

    private final MetadataCommands metadata;

    public ReadOnlyMetadata(MetadataCommands metadata) {
        this.metadata = metadata;
    }

    @Override
    public <R> Future<Outcome<R>> submit(Command<R> command) {
        Command<Optional<R>> harmless = state -> {
            Decision<R> decision = command.decide(state);
            return new Decision<>(
                    List.of(), decision.changes().isEmpty() ? Optional.of(decision.reply()) : Optional.empty());
        };
        return metadata.submit(harmless).map(ReadOnlyMetadata::toResponse);
    }

    private static <R> Outcome<R> toResponse(Outcome<Optional<R>> outcome) {
        if (outcome instanceof Outcome.Done<Optional<R>> done && done.value().isEmpty()) {
            return Outcome.refused(Reason.POLICY_VIOLATION, ERROR_MESSAGE);
        }
        return outcome.map(Optional::orElseThrow);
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
