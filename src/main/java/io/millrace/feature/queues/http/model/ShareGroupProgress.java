package io.millrace.feature.queues.http.model;

import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import java.util.List;

/** The partitions of a share group. Immutable. */
public record ShareGroupProgress(
        String groupId,
        List<SharePartitionProgress> partitions,

        @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}
