package io.millrace.feature.tiering.s3;

import io.millrace.common.Clock;
import io.millrace.feature.tiering.s3.StoreFailure.Correction;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates, sends and retries the requests of an {@link ObjectStore}. Retries are idempotent, because the content
 * under a key never changes. Thread-safe because its state is atomic or volatile.
 */
final class RequestSender {
    private static final Logger log = LoggerFactory.getLogger(RequestSender.class);

    private static final int HEAD_BYTES = 4 << 10;
    private static final Backoff BACKOFF = new Backoff(200, 5_000);

    private final Vertx vertx;
    private final StoreSettings settings;
    private final Clock clock;
    private final StoreClient client;
    private final AtomicReference<RequestCounts> requests = new AtomicReference<>(RequestCounts.NONE);

    /** Changes at most once, to {@link StoreOptions#alternative}. */
    private final AtomicReference<StoreAddress> address;

    private volatile boolean closed;

    RequestSender(Vertx vertx, StoreSettings settings, Clock clock, int idleTimeoutMs) {
        this.vertx = vertx;
        this.settings = settings;
        this.clock = clock;
        this.client = new StoreClient(vertx, settings, clock, idleTimeoutMs);
        this.address = new AtomicReference<>(settings.address());
    }

    StoreAddress address() {
        return Objects.requireNonNull(address.get());
    }

    RequestCounts requests() {
        return Objects.requireNonNull(requests.get());
    }

    /**
     * Runs an attempt until it succeeds or may not be retried. A failure to obtain credentials is final, because their
     * source has retries of its own.
     */
    Future<StoreResponse> withRetries(Function<Credentials, Future<StoreResponse>> attempt) {
        return settings.credentials().current().compose(credentials -> run(attempt, credentials, 1, false));
    }

    private Future<StoreResponse> run(
            Function<Credentials, Future<StoreResponse>> attempt,
            Credentials credentials,
            int number,
            boolean renewed) {
        long beganMs = clock.monotonicMs();
        StoreAddress used = address();
        return attempt.apply(credentials).recover(failed -> {
            if (closed || !(failed instanceof StoreFailure failure)) {
                return Future.failedFuture(failed);
            }
            if (failure.correction() == Correction.NEW_CREDENTIALS && !renewed) {
                return settings.credentials()
                        .replace(credentials)
                        .compose(next -> next.equals(credentials)
                                ? Future.failedFuture(failed)
                                : run(attempt, next, number, true));
            }
            if (failure.correction() == Correction.OTHER_REGION && relocate(used)) {
                return run(attempt, credentials, number, renewed);
            }
            // Do not retry after a hang, which has already delayed other work.
            boolean hung = clock.monotonicMs() - beganMs >= ObjectStore.IDLE_TIMEOUT_MS;
            if (hung || number >= settings.attempts() || !StoreFailure.temporary(failed)) {
                return Future.failedFuture(failed);
            }
            return vertx.timer(BACKOFF.delayMs(number, settings.random()))
                    .compose(elapsed -> settings.credentials().current())
                    .compose(next -> run(attempt, next, number + 1, renewed));
        });
    }

    /** Switches to the alternative region. Returns false if there is none, or if it is the one that failed. */
    private boolean relocate(StoreAddress failed) {
        Optional<StoreAddress> other = settings.options().alternative().filter(next -> !next.equals(failed));
        if (other.isPresent() && address.compareAndSet(failed, other.get())) {
            log.info(
                    "Bucket {} is not in region {}. Using region {} from the environment.",
                    failed.bucket(),
                    failed.region(),
                    other.get().region());
        }
        return other.isPresent();
    }

    /** Sends a request once. The future succeeds only if the response passes {@link ResponseCheck}. */
    Future<StoreResponse> sendOnce(
            Credentials credentials, StoreRequest request, ObjectBody body, ResponseBodySink sink) {
        if (closed) {
            return Future.failedFuture("the broker is shutting down");
        }
        StoreAddress target = address();
        requests.accumulateAndGet(RequestCounts.one(Operation.of(request)), RequestCounts::plus);
        return client.send(target, credentials, request, body, sink)
                .recover(failed -> Future.failedFuture(
                        failed instanceof UncheckedIOException gone ? gone : noResponse(target, request, failed)))
                .map(response -> sink.usesTarget()
                        ? new StoreResponse(response.status(), response.headers(), sink.head(HEAD_BYTES))
                        : response)
                .compose(response -> failure(target, credentials, request, response)
                        .map(Future::<StoreResponse>failedFuture)
                        .orElseGet(() -> Future.succeededFuture(response)));
    }

    private StoreFailure noResponse(StoreAddress target, StoreRequest request, Throwable cause) {
        return StoreErrors.noResponse(target, settings.options().proxies().select(target), request, cause);
    }

    private static Optional<StoreFailure> failure(
            StoreAddress target, Credentials credentials, StoreRequest request, StoreResponse response) {
        if (!response.isSuccess() || ResponseCheck.isError(response)) {
            return Optional.of(AccessErrors.of(target, credentials, response)
                    .orElseGet(() -> StoreErrors.of(target, credentials, request, response)));
        }
        return ResponseCheck.defect(request, response)
                .map(defect -> StoreErrors.unexpected(target, request, response, defect))
                .or(() -> AccessErrors.ignoredEncryption(target, request, response));
    }

    /** Aborts in-flight requests and disables retries. */
    Future<Void> close() {
        closed = true;
        return client.close();
    }
}
