package io.millrace.feature.queues.http.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.Page;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import java.util.List;

/** One page of queues. Immutable. */
public record QueueList(
        @JsonUnwrapped Page.Position position,
        List<QueueSummary> queues,
        @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}
