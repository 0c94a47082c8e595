package io.millrace.feature.search.query;

import io.millrace.filter.RecordFilter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tracks and reports the progress of a search. Owned by the search's event loop. */
final class SearchProgress {
    /** All records that existed when the search started were examined. */
    static final String END = "end";
    /** The match limit was reached. */
    static final String LIMIT = "limit";
    /** The search failed, and a message gives the reason. */
    static final String FAILED = "failed";

    private final List<SearchPlan> plans;
    private final List<Integer> skippedPartitions;
    private final Map<Integer, Long> reportedPositions = new LinkedHashMap<>();
    private long records;
    private long bytes;
    private long failed;
    private long unreadableBatches;
    private String notice = "";
    private String firstFailure = "";
    private String missingField = "";

    SearchProgress(List<SearchPlan> plans, List<Integer> skippedPartitions) {
        this.plans = List.copyOf(plans);
        this.skippedPartitions = skippedPartitions;
    }

    /** Adds the result of a time slice. No other slice is running, so the filter is safe to access. */
    void count(ScanStep step, RecordFilter filter) {
        records += step.records();
        bytes += step.bytes();
        failed += step.failed();
        filter.firstFailure().ifPresent(why -> firstFailure = why);
        missingField = failed == 0 ? "" : filter.missingField().orElse("");
        step.unreadable().ifPresent(sentence -> {
            unreadableBatches++;
            notice = sentence;
        });
    }

    /** Records a skipped range. A scan may report the same range repeatedly. */
    void recordSkipped(String sentence) {
        if (!sentence.equals(notice)) {
            unreadableBatches++;
            notice = sentence;
        }
    }

    /** Returns the counters, and the partitions that have advanced since the last report. */
    JsonObject toJson(List<PartitionScan> walks, long matches, long elapsedMs) {
        JsonArray moved = new JsonArray();
        for (int index = 0; index < walks.size(); index++) {
            SearchPlan plan = plans.get(index);
            long position = walks.get(index).position();
            Long before = reportedPositions.put(plan.partition(), position);
            if (before == null || before != position) {
                moved.add(new JsonObject()
                        .put("partition", plan.partition())
                        .put("begin", plan.begin())
                        .put("end", plan.end())
                        .put("position", position));
            }
        }
        JsonObject progress = new JsonObject()
                .put("records", records)
                .put("bytes", bytes)
                .put("matches", matches)
                .put("failed", failed)
                .put("unreadable_batches", unreadableBatches)
                .put("offline_partitions", new JsonArray(skippedPartitions))
                .put("elapsed_ms", elapsedMs)
                .put("partitions", moved);
        if (!firstFailure.isEmpty()) {
            progress.put("first_failure", firstFailure);
        }
        if (!missingField.isEmpty()) {
            progress.put("missing_field", missingField);
        }
        return notice.isEmpty() ? progress : progress.put("notice", notice);
    }
}
