package io.millrace.feature.search.query;

import io.millrace.common.Clock;
import io.millrace.feature.HttpContext;
import io.vertx.core.Future;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Plans new copies, and resumes others from their event IDs. Thread-safe because its random source is. */
public final class CopyAttempts {
    private final RandomGenerator random;
    private final CopyWriter.Dependencies target;

    public CopyAttempts(HttpContext http, RandomGenerator random) {
        this.random = random;
        this.target = new CopyWriter.Dependencies(
                http.producer(),
                http.producerStates(),
                http.validation(),
                http.services().configs());
    }

    /** @param lastEventId null for a new copy */
    Future<SendSink.Attempt> prepare(SendRequest request, @Nullable String lastEventId, Search.Dependencies source) {
        request.checkTarget(source.cluster().image());
        Clock clock = source.clock();
        long nowMs = clock.nowMs();
        Future<CopyPosition> position = lastEventId != null
                ? CopyPosition.resolve(
                        lastEventId,
                        request,
                        source.checkpoints(),
                        nowMs - target.configs().effective().producerIdExpirationMs())
                : SearchPlan.of(request.search(), source.offsets())
                        .map(plans -> new CopyPosition(
                                random.nextLong(),
                                nowMs,
                                request.target().partitions().size(),
                                request.checksum(),
                                0,
                                0,
                                plans.stream().map(request.selection()::narrow).toList()));
        return position.compose(start -> {
            CopyPosition.Cursor cursor = new CopyPosition.Cursor(start, request.search(), source.checkpoints(), clock);
            return cursor.eventId(start.sent(), start.sentBytes())
                    .map(id -> new SendSink.Attempt(
                            request,
                            start,
                            cursor,
                            id,
                            new CopyWriter(target, request, start, lastEventId != null, clock),
                            new CopyWarnings(request, target.configs(), nowMs)));
        });
    }
}
