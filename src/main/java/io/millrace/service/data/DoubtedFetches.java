package io.millrace.service.data;

import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives clients no records while this node cannot tell whether they may still have them. Thread-safe because it has no state of its own. */
public final class DoubtedFetches implements FetchService {
    /** Consumers ask again at once. */
    private static final int PAUSE_MS = 500;

    private final FetchService fetches;
    private final Supplier<Optional<Refusal>> doubt;
    private final Vertx vertx;

    /** @param doubt why users and rules may be others than this node knows; empty as a rule */
    public DoubtedFetches(FetchService fetches, Supplier<Optional<Refusal>> doubt, Vertx vertx) {
        this.fetches = fetches;
        this.doubt = doubt;
        this.vertx = vertx;
    }

    @Override
    public Future<List<Outcome<FetchedPartition>>> fetch(FetchCommand command) {
        Optional<Refusal> refusal = doubt.get();
        if (refusal.isEmpty()) {
            return fetches.fetch(command);
        }
        List<Outcome<FetchedPartition>> refused =
                Collections.nCopies(command.reads().size(), new Outcome.Refused<>(refusal.get()));
        int pauseMs = Math.min(PAUSE_MS, command.maxWaitMs());
        return pauseMs <= 0
                ? Future.succeededFuture(refused)
                : vertx.timer(pauseMs).map(refused);
    }
}
