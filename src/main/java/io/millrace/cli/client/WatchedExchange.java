package io.millrace.cli.client;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.ChangeOutcomes;
import io.millrace.http.ProblemCode;
import io.millrace.http.admin.ClusterOverview;
import io.millrace.http.json.ApiJson;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.utils.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One HTTP request, which asks the broker about outages while its response is late. It follows the rules of {@link
 * OutageWatch}: it ends early only if the broker reports a lost quorum, and otherwise warns. Confined to its command.
 */
final class WatchedExchange {
    static final String CHECK_PATH = "/admin/cluster";

    private static final Logger log = LoggerFactory.getLogger(WatchedExchange.class);
    private static final long FIRST_CHECK_MS = 500;
    private static final long CHECK_INTERVAL_MS = 2_000;
    private static final long RETRY_BACKOFF_MS = 500;
    private static final int SERVER_ERROR = 500;

    private final Time time = Time.SYSTEM;
    private final HttpClient client;
    private final HttpRequest check;
    private final OutageWarnings warnings;
    private Optional<String> outage = Optional.empty();
    private boolean quorumLost;
    private boolean canCheck = true;

    /** @param check a request for {@link #CHECK_PATH} */
    WatchedExchange(HttpClient client, HttpRequest check, OutageWarnings warnings) {
        this.client = client;
        this.check = check;
        this.warnings = warnings;
    }

    /** Returns what the last check has found. */
    Optional<String> outage() {
        return outage;
    }

    /**
     * The timeout of the request also covers each pause in the response body. The broker may give up, or be restarting, before a timeout that
     * the user has set. The request is then repeated, if an outage explains the failure and nothing has changed.
     */
    HttpResponse<String> send(HttpRequest request, boolean changes, WaitPolicy policy)
            throws IOException, InterruptedException {
        long deadlineMs =
                time.hiResClockMs() + policy.timeout().orElse(Duration.ZERO).toMillis();
        HttpRequest next = request;
        while (true) {
            try {
                HttpResponse<String> response = attempt(next, !changes && !policy.waitsThroughOutages());
                if (!canRepeat(response, changes) || !hasTimeLeft(deadlineMs)) {
                    return response;
                }
            } catch (ConnectException refused) {
                if (!hasTimeLeft(deadlineMs)) {
                    throw refused;
                }
                warnings.warn(
                        "Cannot connect to " + check.uri().getRawAuthority() + ". Waiting for the broker to start.");
            }
            Thread.sleep(RETRY_BACKOFF_MS);
            next = HttpRequest.newBuilder(request, (name, value) -> true)
                    .timeout(Duration.ofMillis(Math.max(RETRY_BACKOFF_MS, deadlineMs - time.hiResClockMs())))
                    .build();
        }
    }

    private boolean hasTimeLeft(long deadlineMs) {
        return deadlineMs - time.hiResClockMs() >= 2 * RETRY_BACKOFF_MS;
    }

    /** A broker that is not ready has not read the request. */
    private boolean canRepeat(HttpResponse<String> response, boolean changes) {
        if (response.statusCode() < SERVER_ERROR) {
            return false;
        }
        return (response.headers().firstValue("Retry-After").isPresent()
                        && response.body().contains(Integer.toString(ProblemCode.NOT_READY.code())))
                || (outage.isPresent() && (!changes || response.body().contains(ChangeOutcomes.NOT_APPLIED)));
    }

    private HttpResponse<String> attempt(HttpRequest request, boolean failsFast)
            throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<String>> response = start(request);
        try {
            for (long waitMs = FIRST_CHECK_MS; canCheck && !completes(response, waitMs); waitMs = CHECK_INTERVAL_MS) {
                check(response);
                // A request that works without a quorum gets the time to finish.
                if (quorumLost && failsFast && !completes(response, FIRST_CHECK_MS)) {
                    throw new HttpTimeoutException("no quorum");
                }
                if (!response.isDone()) {
                    outage.ifPresent(warnings::warn);
                }
            }
            if (response.get().statusCode() >= SERVER_ERROR && canCheck) {
                check(new CompletableFuture<>()
                        .completeOnTimeout(true, OutageWarnings.SILENCE_MS, TimeUnit.MILLISECONDS));
                outage.ifPresent(warnings::warn);
            }
            return response.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof TimeoutException) {
                throw new HttpTimeoutException("request timed out");
            }
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        } finally {
            response.cancel(true);
        }
    }

    private CompletableFuture<HttpResponse<String>> start(HttpRequest request) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        AtomicLong progressMs = new AtomicLong(time.hiResClockMs());
        CompletableFuture<HttpResponse<String>> response = client.sendAsync(
                request,
                head -> BodySubscribers.mapping(
                        BodySubscribers.ofByteArrayConsumer(part -> {
                            part.ifPresent(body::writeBytes);
                            progressMs.set(time.hiResClockMs());
                        }),
                        end -> body.toString(StandardCharsets.UTF_8)));
        failWithoutProgress(
                response, progressMs, request.timeout().orElseThrow().toMillis());
        return response;
    }

    private void failWithoutProgress(CompletableFuture<?> response, AtomicLong progressMs, long timeoutMs) {
        long leftMs = progressMs.get() + timeoutMs - time.hiResClockMs();
        if (leftMs <= 0) {
            response.completeExceptionally(new TimeoutException());
        } else if (!response.isDone()) {
            CompletableFuture.delayedExecutor(Math.min(leftMs, CHECK_INTERVAL_MS), TimeUnit.MILLISECONDS)
                    .execute(() -> failWithoutProgress(response, progressMs, timeoutMs));
        }
    }

    /** Waits for the state of the cluster, or until {@code end} completes. */
    private void check(CompletableFuture<?> end) throws InterruptedException {
        CompletableFuture<HttpResponse<String>> state = start(check);
        CompletableFuture<Object> either = CompletableFuture.anyOf(state, end);
        while (!completes(either, OutageWarnings.SILENCE_MS - FIRST_CHECK_MS)) {
            outage = Optional.of(OutageMessages.silent(check.uri().getRawAuthority()));
            outage.ifPresent(warnings::warn);
        }
        if (state.isDone() && !state.isCompletedExceptionally()) {
            Optional<ClusterOverview> cluster = read(state.join());
            canCheck = cluster.isPresent();
            quorumLost = cluster.filter(known -> !known.quorum().available()).isPresent();
            outage = cluster.flatMap(WatchedExchange::describe);
        }
        state.cancel(true);
    }

    /** Returns empty for an external schema registry, and for a user who may not describe the cluster. */
    private static Optional<ClusterOverview> read(HttpResponse<String> response) {
        try {
            return response.statusCode() == 200
                    ? Optional.ofNullable(ApiJson.convert(Json.decodeValue(response.body()), ClusterOverview.class))
                            .filter(cluster -> cluster.quorum() != null && cluster.counts() != null)
                    : Optional.empty();
        } catch (DecodeException | IllegalArgumentException foreign) {
            log.debug("The server does not describe its cluster", foreign);
            return Optional.empty();
        }
    }

    private static Optional<String> describe(ClusterOverview cluster) {
        if (!cluster.quorum().available()) {
            return Optional.of(OutageMessages.noQuorum(cluster.quorum().unreachable()));
        }
        return Optional.ofNullable(cluster.counts().leaderless())
                .filter(count -> count > 0)
                .map(count -> "The cluster has " + DisplayFormat.count(count, "partition") + " without a leader."
                        + OutageMessages.SEE_STATUS);
    }

    private static boolean completes(CompletableFuture<?> future, long waitMs) throws InterruptedException {
        try {
            future.get(waitMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException failedOrLate) {
            return future.isDone();
        }
    }
}
