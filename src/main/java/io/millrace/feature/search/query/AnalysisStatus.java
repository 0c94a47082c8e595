package io.millrace.feature.search.query;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.feature.search.tally.RecordTally;
import io.millrace.feature.search.tally.Sizes;
import io.millrace.http.json.Doc;
import java.util.List;
import java.util.Map;

/** The data of the events of an analysis: the status of its search, and the statistics so far. Immutable. */
record AnalysisStatus(@JsonUnwrapped SearchStatus search, Analysis analysis) {
    record Analysis(
            long records,
            long withoutKey,
            long withoutValue,
            long withHeaders,
            @Doc("An estimate") long distinctKeys,
            PayloadSizes keys,
            PayloadSizes values,
            @Doc("The oldest and the newest timestamp") List<Long> timesMs,
            List<PartitionCount> partitions) {}

    record PayloadSizes(long averageBytes, int medianUpToBytes, int p99UpToBytes, int largestBytes) {
        static PayloadSizes of(Sizes.Summary sizes) {
            return new PayloadSizes(
                    sizes.averageBytes(), sizes.medianUpToBytes(), sizes.mostUpToBytes(), sizes.largestBytes());
        }
    }

    record PartitionCount(int partition, long records) {}

    static AnalysisStatus of(SearchStatus search, RecordTally tally) {
        // Unless the search has reached its end, a worker may still be counting.
        RecordTally.Stats stats = SearchProgress.END.equals(search.reason()) ? tally.finalStats() : tally.latest();
        List<PartitionCount> partitions = stats.byPartition().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(each -> new PartitionCount(each.getKey(), each.getValue()))
                .toList();
        return new AnalysisStatus(
                search,
                new Analysis(
                        stats.records(),
                        stats.withoutKey(),
                        stats.withoutValue(),
                        stats.withHeaders(),
                        stats.distinctKeys(),
                        PayloadSizes.of(stats.keys()),
                        PayloadSizes.of(stats.values()),
                        stats.timesMs(),
                        partitions));
    }
}
