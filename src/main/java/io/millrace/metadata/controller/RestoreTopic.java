package io.millrace.metadata.controller;

import io.millrace.common.KeptLog;
import io.millrace.common.TopicId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A command to restore a soft-deleted topic. Immutable.
 *
 * @param id the public ID, which selects among deleted topics with the same name; if empty, the most recently deleted one
 * @param newName the name to restore it under, if different
 * @param reports the kept logs of the topic on each broker that has responded
 * @param allowMissing whether to restore it even if no broker has the complete log of a partition
 */
public record RestoreTopic(
        String name,
        Optional<TopicId> id,
        Optional<String> newName,
        Map<Integer, List<KeptLog>> reports,
        boolean allowMissing) {
    /** Creates a command for a topic whose logs are not kept. */
    public RestoreTopic(String name, Optional<TopicId> id, Optional<String> newName) {
        this(name, id, newName, Map.of(), false);
    }
}
