package io.millrace.feature.search.query;

import io.millrace.feature.search.tally.RecordTally;
import io.millrace.feature.search.tally.RecordTally.Stats;
import io.millrace.feature.search.tally.Sizes;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/** Reports a search's statistics along with its progress. Owned by the connection's event loop. */
final class TallySink implements SearchSink {
    private final RecordTally tally;
    private final SseSearchSink responseSink;

    TallySink(RecordTally tally, HttpServerResponse response) {
        this.tally = tally;
        this.responseSink = new SseSearchSink(response);
    }

    private static JsonObject json(Sizes.Summary sizes) {
        return new JsonObject()
                .put("average_bytes", sizes.averageBytes())
                .put("median_up_to_bytes", sizes.medianUpToBytes())
                .put("p99_up_to_bytes", sizes.mostUpToBytes())
                .put("largest_bytes", sizes.largestBytes());
    }

    private static JsonObject with(JsonObject progress, Stats figures) {
        JsonArray partitions = new JsonArray();
        figures.byPartition().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(each -> partitions.add(
                        new JsonObject().put("partition", each.getKey()).put("records", each.getValue())));
        return progress.copy()
                .put(
                        "analysis",
                        new JsonObject()
                                .put("records", figures.records())
                                .put("without_key", figures.withoutKey())
                                .put("without_value", figures.withoutValue())
                                .put("with_headers", figures.withHeaders())
                                .put("distinct_keys", figures.distinctKeys())
                                .put("keys", json(figures.keys()))
                                .put("values", json(figures.values()))
                                .put("times_ms", new JsonArray(figures.timesMs()))
                                .put("partitions", partitions));
    }

    @Override
    public void match(Match match, String id) {
        // The tally matches no records.
    }

    @Override
    public void flush() {
        responseSink.flush();
    }

    @Override
    public void progress(JsonObject progress, String id) {
        responseSink.progress(with(progress, tally.latest()), id);
    }

    @Override
    public void done(JsonObject done, String id) {
        // If the search ends early, a worker may still be counting.
        boolean isWhole = SearchProgress.END.equals(done.getString("reason"));
        responseSink.done(with(done, isWhole ? tally.finalStats() : tally.latest()), id);
    }

    @Override
    public boolean isFull() {
        return responseSink.isFull();
    }

    @Override
    public void onDrain(Runnable drained) {
        responseSink.onDrain(drained);
    }

    @Override
    public void onEnd(Runnable ended) {
        responseSink.onEnd(ended);
    }
}
