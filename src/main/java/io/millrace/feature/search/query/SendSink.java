package io.millrace.feature.search.query;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.Clock;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.json.Doc;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a search's matches to another topic in rounds, and reports progress. The search collects the next round while one is
 * written or waits for the rate limit. Owned by the connection's event loop, and ends when the connection closes.
 */
final class SendSink implements SearchSink {
    private static final Logger log = LoggerFactory.getLogger(SendSink.class);
    private static final int MAX_ROUND_RECORDS = 2_000;
    private static final int MAX_ROUND_BYTES = 512 << 10;
    private static final int ROUNDS_PER_SECOND = 5;

    /** The data of the events of a copy. */
    record CopyStatus(
            @JsonUnwrapped SearchStatus search,

            @Doc("The records that all attempts of this copy have stored. A dry run adds those that it would store")
            long sent,

            long sentBytes,

            @Doc("The part of `sent` that is in the target") long stored,

            @Doc("How the target's retention or compaction will remove the records")
            List<String> warnings) {}

    private final Vertx vertx;
    private final Clock clock;
    private final SendRequest request;
    private final CopyWriter writer;
    private final CopyPosition.Cursor cursor;
    private final CopyWarnings warnings;
    private final SseSearchSink responseSink;
    private List<Match> waiting = new ArrayList<>();
    private long waitingBytes;
    private long sent;
    private long sentBytes;
    private long stored;

    /** Every record before it is stored. It stays at the start during a dry run, so that it also runs the plan. */
    private String eventId;

    /** When the rate limit allows the next round. */
    private long dueNanos;

    private boolean sending;
    private boolean ended;
    private Runnable drained = () -> {};
    private @Nullable SearchStatus latest;

    /** A copy that is ready to run. */
    record Attempt(
            SendRequest request,
            CopyPosition start,
            CopyPosition.Cursor cursor,
            String eventId,
            CopyWriter writer,
            CopyWarnings warnings) {}

    SendSink(Vertx vertx, Clock clock, Attempt attempt, HttpServerResponse response) {
        this.vertx = vertx;
        this.clock = clock;
        this.request = attempt.request();
        this.writer = attempt.writer();
        this.cursor = attempt.cursor();
        this.warnings = attempt.warnings();
        this.eventId = attempt.eventId();
        this.sent = attempt.start().sent();
        this.stored = sent;
        this.sentBytes = attempt.start().sentBytes();
        this.dueNanos = clock.nowNanos();
        this.responseSink = new SseSearchSink(
                response, false, status -> new CopyStatus(status, sent, sentBytes, stored, warnings.list()));
    }

    @Override
    public void match(Match match, String id) {
        waiting.add(match);
        waitingBytes += match.json().length;
    }

    private boolean isLimited() {
        return request.rate() > 0 && !request.dryRun();
    }

    @Override
    public void flush() {
        if (sending || ended || waiting.isEmpty()) {
            return;
        }
        List<Match> round = waiting;
        waiting = new ArrayList<>();
        waitingBytes = 0;
        sending = true;
        long waitMs = (dueNanos - clock.nowNanos()) / 1_000_000;
        Future<?> due = waitMs > 0 ? vertx.timer(waitMs) : Future.succeededFuture();
        // A dry run can complete at once, and must not call back into the search that has called this method.
        due.compose(rested -> write(round)).onComplete(done -> vertx.runOnContext(next -> resume(done.cause())));
    }

    private Future<?> write(List<Match> round) {
        long startNanos = clock.nowNanos();
        return writer.write(round).compose(written -> {
            dueNanos = startNanos + (isLimited() ? written.size() * 1_000_000_000L / request.rate() : 0);
            sent += round.size();
            stored += round.size() - (request.dryRun() ? written.size() : 0);
            round.forEach(match -> sentBytes += match.json().length);
            written.forEach(warnings::count);
            if (request.dryRun()) {
                return Future.succeededFuture(eventId);
            }
            round.forEach(cursor::pass);
            return cursor.eventId(sent, sentBytes).onSuccess(id -> eventId = id);
        });
    }

    private void resume(@Nullable Throwable failure) {
        sending = false;
        SearchStatus status = Objects.requireNonNull(latest, "a search reports its progress before its first match");
        if (failure != null) {
            if (!(failure instanceof RequestRejectedException)) {
                log.error("{}: copy failed", request.search().topic().name(), failure);
            }
            ended = true;
            responseSink.done(
                    new SearchStatus(status.counters(), SearchProgress.FAILED, String.valueOf(failure.getMessage())),
                    eventId);
        } else if (status.reason() != null) {
            done(status, "");
        } else {
            flush();
            drained.run();
        }
    }

    @Override
    public void progress(SearchStatus progress, String id) {
        latest = progress;
        responseSink.progress(progress, eventId);
    }

    @Override
    public void done(SearchStatus done, String id) {
        latest = done;
        if (SearchProgress.FAILED.equals(done.reason())) {
            waiting.clear(); // The caller may have lost its permissions.
        }
        flush();
        if (sending) {
            responseSink.progress(new SearchStatus(done.counters(), null, null), eventId);
        } else {
            responseSink.done(done, eventId);
        }
    }

    @Override
    public boolean isFull() {
        long most =
                isLimited() ? Math.min(MAX_ROUND_RECORDS, request.rate() / ROUNDS_PER_SECOND + 1) : MAX_ROUND_RECORDS;
        return waiting.size() >= most || waitingBytes >= MAX_ROUND_BYTES || responseSink.isFull();
    }

    @Override
    public boolean acceptsProgress() {
        return !responseSink.isFull();
    }

    @Override
    public void onDrain(Runnable next) {
        drained = next;
        responseSink.onDrain(next);
    }

    @Override
    public void onEnd(Runnable callback) {
        responseSink.onEnd(() -> {
            ended = true;
            writer.stop();
            callback.run();
        });
    }
}
