package io.millrace.http.cluster;

import io.millrace.common.RecordAmount;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.LeaderRecords;
import io.millrace.monitoring.LeaderRecords.Counted;
import io.millrace.monitoring.LeaderRecords.Range;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Has the leaders count the committed records in ranges of a topic. Thread-safe because it has no mutable state. */
public final class RecordCounts {
    private static final BrokerCall<Query, List<Counted>> HERE =
            BrokerCall.ofList("count-records", Query.class, Counted.class);

    private record Query(String topic, List<Range> ranges) {}

    private final ScatterGather nodes;

    public RecordCounts(ClusterView cluster, LeaderRecords local, ScatterGather nodes) {
        this.nodes = nodes;
        nodes.serve(
                HERE, query -> local.count(cluster.image().topic(query.topic()).orElseThrow(), query.ranges()));
    }

    /** Returns the count of each range by its partition. It is estimated for a view, or if the leader does not respond. */
    public Future<Map<Integer, RecordAmount>> of(String topic, List<Range> ranges) {
        return nodes.query(HERE, new Query(topic, ranges)).map(responses -> {
            Map<Integer, RecordAmount> counts = new HashMap<>();
            ranges.forEach(range -> counts.put(
                    range.partition(), RecordAmount.ofOffsets(range.toOffsetExclusive() - range.fromOffset())));
            responses.results().forEach(counted -> counts.put(counted.partition(), counted.amount()));
            return counts;
        });
    }
}
