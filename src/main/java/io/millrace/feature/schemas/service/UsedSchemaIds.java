package io.millrace.feature.schemas.service;

import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the highest ID of each context in the cluster metadata. Records refer to schemas by ID, so an ID must not be assigned
 * again after {@code _schemas} was deleted or truncated. Thread-safe because it has no mutable state.
 */
public final class UsedSchemaIds {
    private static final Logger log = LoggerFactory.getLogger(UsedSchemaIds.class);

    /** Bounds a metadata record. Longer names that start alike share their highest ID, which only skips some IDs. */
    private static final int MAX_CONTEXT_CHARS = 255;

    private final MetadataCommands metadata;
    private final ClusterView cluster;

    public UsedSchemaIds(MetadataCommands metadata, ClusterView cluster) {
        this.metadata = metadata;
        this.cluster = cluster;
    }

    /** Returns the highest stored ID of a context, or 0. */
    public int highest(String context) {
        return cluster.highestSchemaId(key(context));
    }

    /** Raises the stored IDs. A failure is only logged, because the IDs are in {@code _schemas} and are stored again from there. */
    Future<Void> store(Map<String, Integer> byContext) {
        Map<String, Integer> higher = byContext.entrySet().stream()
                .filter(used -> used.getValue() > highest(used.getKey()))
                .collect(Collectors.toMap(used -> key(used.getKey()), Map.Entry::getValue, Math::max));
        if (higher.isEmpty()) {
            return Future.succeededFuture();
        }
        return metadata.submit(state -> new Decision<>(changes(state, higher), true))
                .onSuccess(outcome -> {
                    if (outcome instanceof Outcome.Refused<Boolean> refused) {
                        log.warn(
                                "Failed to store the highest schema ID in the cluster metadata, and will retry: {}",
                                refused.error().message());
                    }
                })
                .mapEmpty();
    }

    private static List<MetadataChange> changes(ClusterState state, Map<String, Integer> ids) {
        return ids.entrySet().stream()
                .filter(used -> used.getValue() > state.highestSchemaIds().getOrDefault(used.getKey(), 0))
                .<MetadataChange>map(used -> new MetadataChange.SchemaIdsAssigned(used.getKey(), used.getValue()))
                .toList();
    }

    private static String key(String context) {
        return context.substring(0, Math.min(context.length(), MAX_CONTEXT_CHARS));
    }
}
