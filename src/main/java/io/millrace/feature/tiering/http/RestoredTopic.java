package io.millrace.feature.tiering.http;

import io.millrace.http.json.Doc;
import java.util.List;

/** What a restore has recovered, or would recover. Immutable. */
public record RestoredTopic(
        String topic,
        String id,
        int partitions,
        long records,
        List<RemoteOffsets> offsets,
        boolean dryRun,

        @Doc("The records that were not found in remote storage")
        List<String> missing) {}
