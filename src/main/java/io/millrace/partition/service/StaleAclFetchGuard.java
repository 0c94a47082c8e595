package io.millrace.partition.service;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Rejects client fetches while this broker's credentials and ACLs may be stale. Stateless and thread-safe. */
public final class StaleAclFetchGuard implements FetchService {
    /** Delays the error because consumers retry immediately. */
    private static final int ERROR_DELAY_MS = 500;

    private final FetchService fetches;
    private final Supplier<Optional<OperationError>> staleAclError;
    private final Vertx vertx;

    /** @param staleAclError the reason why credentials and ACLs may be stale; normally empty */
    public StaleAclFetchGuard(FetchService fetches, Supplier<Optional<OperationError>> staleAclError, Vertx vertx) {
        this.fetches = fetches;
        this.staleAclError = staleAclError;
        this.vertx = vertx;
    }

    @Override
    public Future<List<Outcome<FetchedPartition>>> fetch(FetchCommand command) {
        Optional<OperationError> refusal = staleAclError.get();
        if (refusal.isEmpty()) {
            return fetches.fetch(command);
        }
        List<Outcome<FetchedPartition>> refused =
                Collections.nCopies(command.reads().size(), new Outcome.Refused<>(refusal.get()));
        int pauseMs = Math.min(ERROR_DELAY_MS, command.maxWaitMs());
        return pauseMs <= 0
                ? Future.succeededFuture(refused)
                : vertx.timer(pauseMs).map(refused);
    }
}
