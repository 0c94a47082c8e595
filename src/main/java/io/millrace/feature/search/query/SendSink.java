package io.millrace.feature.search.query;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.feature.search.output.RecordBytes;
import io.millrace.http.Problems;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RecordProducer.RecordLocation;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Produces a search's matches to another topic and reports progress. One batch is in flight at a time; the search
 * pauses for it and for the rate limit. Owned by the connection's event loop, and ends when the connection closes.
 */
final class SendSink implements SearchSink {
    private static final int MAX_BATCH_RECORDS = 500;
    private static final int MAX_BATCH_BYTES = 1 << 20;
    private static final int BATCHES_PER_SECOND = 5;

    /**
     * The options for copying records. Immutable.
     *
     * @param rate the maximum records per second, or 0 for no limit
     * @param keepsPartition whether a record keeps its partition number
     * @param keepsTimestamp whether a record keeps its timestamp
     * @param writes false for a dry run, which only counts
     */
    record CopyOptions(
            TopicRegistration target, long rate, boolean keepsPartition, boolean keepsTimestamp, boolean writes) {}

    /** The data of the events of a copy. */
    record CopyStatus(@JsonUnwrapped SearchStatus search, long sent, long sentBytes) {}

    private record PendingRecord(Match match, IncomingRecord record) {}

    private final Vertx vertx;
    private final Clock clock;
    private final RecordProducer producer;
    private final CopyOptions options;
    private final SseSearchSink responseSink;
    private final long startNanos;
    private List<PendingRecord> waiting = new ArrayList<>();
    private long waitingBytes;
    private long sent;
    private long sentBytes;
    private boolean sending;
    private boolean disconnected;
    private Runnable drained = () -> {};
    private Optional<SearchStatus> last = Optional.empty();

    SendSink(Vertx vertx, Clock clock, RecordProducer producer, CopyOptions options, HttpServerResponse response) {
        this.vertx = vertx;
        this.clock = clock;
        this.producer = producer;
        this.options = options;
        this.responseSink = new SseSearchSink(response, false, status -> new CopyStatus(status, sent, sentBytes));
        this.startNanos = clock.nowNanos();
    }

    @Override
    public void match(Match match, String id) {
        Optional<Integer> partition = options.keepsPartition() ? Optional.of(match.partition()) : Optional.empty();
        waiting.add(new PendingRecord(match, RecordBytes.read(match.json(), partition, options.keepsTimestamp())));
        waitingBytes += match.json().length;
    }

    private boolean isBatchFull() {
        long most = options.rate() == 0
                ? MAX_BATCH_RECORDS
                : Math.min(MAX_BATCH_RECORDS, options.rate() / BATCHES_PER_SECOND + 1);
        return waiting.size() >= most || waitingBytes >= MAX_BATCH_BYTES;
    }

    @Override
    public void flush() {
        if (sending || disconnected || waiting.isEmpty()) {
            return;
        }
        List<PendingRecord> batch = waiting;
        long bytes = waitingBytes;
        waiting = new ArrayList<>();
        waitingBytes = 0;
        if (!options.writes()) {
            sent += batch.size();
            sentBytes += bytes;
            return;
        }
        sending = true;
        producer.produce(
                        options.target(),
                        batch.stream().map(PendingRecord::record).toList())
                .onSuccess(placed -> written(batch, placed, bytes))
                .onFailure(failure -> stop(batch.get(0), String.valueOf(failure.getMessage())));
    }

    private void written(List<PendingRecord> batch, List<Outcome<RecordLocation>> placed, long bytes) {
        for (int index = 0; index < placed.size(); index++) {
            if (placed.get(index) instanceof Outcome.Refused<RecordLocation> refused) {
                stop(batch.get(index), Problems.of(refused.error()).detail());
                return;
            }
            sent++;
        }
        sentBytes += bytes;
        long dueMs = options.rate() == 0 ? 0 : sent * 1_000 / options.rate();
        long passedMs = (clock.nowNanos() - startNanos) / 1_000_000;
        if (dueMs > passedMs) {
            vertx.setTimer(dueMs - passedMs, rested -> resume());
        } else {
            resume();
        }
    }

    private void resume() {
        sending = false;
        flush();
        if (!sending && last.isPresent()) {
            responseSink.done(last.get(), "");
        } else if (!sending) {
            drained.run();
        }
    }

    /** Records already written remain, and the client is told where the copy stopped. */
    private void stop(PendingRecord at, String why) {
        String message = "Stopped at partition " + at.match().partition() + ", offset "
                + at.match().offset() + ": " + why;
        responseSink.done(new SearchStatus(null, SearchProgress.FAILED, message), "");
    }

    @Override
    public void progress(SearchStatus progress, String id) {
        responseSink.progress(progress, id);
    }

    @Override
    public void done(SearchStatus done, String id) {
        last = Optional.of(done);
        flush();
        if (!sending) {
            responseSink.done(done, id);
        }
    }

    @Override
    public boolean isFull() {
        return sending || isBatchFull() || responseSink.isFull();
    }

    @Override
    public void onDrain(Runnable next) {
        drained = next;
        responseSink.onDrain(next);
    }

    @Override
    public void onEnd(Runnable ended) {
        responseSink.onEnd(() -> {
            disconnected = true;
            ended.run();
        });
    }
}
