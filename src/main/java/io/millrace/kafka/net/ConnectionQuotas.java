package io.millrace.kafka.net;

import io.millrace.common.Clock;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.ClientQuotas.Limit;
import io.millrace.security.quota.QuotaKind;
import io.millrace.security.quota.QuotaMeters;
import io.netty.channel.Channel;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Charges the requests of one connection to its client's quotas, and computes how long to mute the connection. A client
 * that exceeds a quota gets its response immediately, with a throttle time (KIP-219).
 *
 * <p>Confined to the connection's event loop. Without quotas, the cost is one comparison per request.
 */
final class ConnectionQuotas {
    /** The maximum throttle time for the request time quota. */
    private static final long MAX_REQUEST_THROTTLE_MS = 1_000;

    /** A longer client ID is looked up for each request, so that idle connections do not keep it. */
    private static final int MAX_KEPT_ID_CHARS = 256;

    private static final long RECHECK_MS = 1_000;

    private final QuotaMeters meters;
    private final Clock clock;

    /** The quotas and client for which the limits below are cached. */
    private ClientQuotas cachedQuotas = ClientQuotas.NONE;

    private String principal = "";
    private String clientId = "";
    private final Map<QuotaKind, Limit> limits = new EnumMap<>(QuotaKind.class);

    ConnectionQuotas(QuotaMeters meters, Clock clock) {
        this.meters = meters;
        this.clock = clock;
    }

    /** Returns whether any quotas apply. */
    boolean hasQuotas() {
        return !meters.quotas().isEmpty();
    }

    /** Runs the handler and records the time that it takes on this thread. */
    void runTimed(Exchange exchange, Runnable handle) {
        limitFetch(exchange);
        exchange.setQuotas(this);
        long beganNanos = clock.nowNanos();
        handle.run();
        exchange.addProcessingTime(clock.nowNanos() - beganNanos);
    }

    /** Caps the size of a fetch at the client's maximum burst. */
    private void limitFetch(Exchange exchange) {
        ApiMessage request = exchange.request().body().data();
        if (request instanceof FetchRequestData fetch) {
            maxFetchBytes(exchange).ifPresent(most -> fetch.setMaxBytes(Math.min(fetch.maxBytes(), most)));
        } else if (request instanceof ShareFetchRequestData fetch) {
            maxFetchBytes(exchange).ifPresent(most -> fetch.setMaxBytes(Math.min(fetch.maxBytes(), most)));
        }
    }

    private Optional<Integer> maxFetchBytes(Exchange exchange) {
        return limit(exchange, QuotaKind.FETCHED_BYTES).map(limit ->
                (int) Math.min(Integer.MAX_VALUE, Math.max(1, meters.maxBurst(limit))));
    }

    /**
     * Charges a request before its response is sent, and sets the response's throttle time.
     *
     * @return the milliseconds for which to mute the connection; 0 if the client is within its quotas
     */
    long charge(Exchange exchange) {
        ApiKeys key = exchange.request().key();
        long waitMs = recordUsage(exchange, QuotaKind.REQUEST_TIME, exchange.processingNanos() / nanosPerPercent());
        waitMs = Math.max(exchange.throttleTimeMs(), Math.min(waitMs, MAX_REQUEST_THROTTLE_MS));
        if (key == ApiKeys.PRODUCE) {
            waitMs = Math.max(
                    waitMs,
                    recordUsage(
                            exchange,
                            QuotaKind.PRODUCED_BYTES,
                            exchange.request().bodyBytes()));
        }
        Optional<ApiMessage> response = exchange.response();
        if ((key == ApiKeys.FETCH || key == ApiKeys.SHARE_FETCH)
                && response.isPresent()
                && limit(exchange, QuotaKind.FETCHED_BYTES).isPresent()) {
            waitMs = Math.max(
                    waitMs, recordUsage(exchange, QuotaKind.FETCHED_BYTES, responseBytes(exchange, response.get())));
        }
        return setThrottleTime(exchange, waitMs);
    }

    /** Runs an action when a request's throttle time has elapsed, or when a quota of its client has changed. */
    void afterThrottle(Exchange exchange, long waitMs, Channel channel, Runnable unmute) {
        String user = user(exchange.principal());
        String client = exchange.clientId();
        ClientQuotas before = meters.quotas();
        BooleanSupplier changed = () -> Stream.of(QuotaKind.values())
                .anyMatch(kind ->
                        !before.of(kind, user, client).equals(meters.quotas().of(kind, user, client)));
        await(waitMs, changed, channel, unmute);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The timer is never canceled.
    private static void await(long waitMs, BooleanSupplier changed, Channel channel, Runnable unmute) {
        Runnable check = () -> {
            if (waitMs <= RECHECK_MS || !channel.isOpen() || changed.getAsBoolean()) {
                unmute.run();
            } else {
                await(waitMs - RECHECK_MS, changed, channel, unmute);
            }
        };
        channel.eventLoop().schedule(check, Math.min(waitMs, RECHECK_MS), TimeUnit.MILLISECONDS);
    }

    /** Sets the response's throttle time, if any, and returns it. */
    static long setThrottleTime(Exchange exchange, long waitMs) {
        if (waitMs > 0) {
            exchange.response()
                    .ifPresent(response -> ThrottleTime.set(response, (int) Math.min(Integer.MAX_VALUE, waitMs)));
        }
        return waitMs;
    }

    /**
     * Records partition mutations, unless the client exceeds its quota and the request can be rejected.
     *
     * @return the throttle time; empty if the client is within its quota
     */
    Optional<Long> recordMutations(Exchange exchange, int partitions, boolean refuses) {
        Optional<Limit> limit = limit(exchange, QuotaKind.MUTATIONS);
        return refuses
                ? limit.flatMap(one -> meters.recordOrThrottleMs(one, partitions))
                : limit.map(one -> meters.record(one, partitions)).filter(waitMs -> waitMs > 0);
    }

    /** Returns the nanoseconds in one percent of a thread-second. */
    private static double nanosPerPercent() {
        return TimeUnit.SECONDS.toNanos(1) / 100.0;
    }

    /** Returns the size of the whole response, including its length prefix, as Kafka counts it. */
    private static double responseBytes(Exchange exchange, ApiMessage response) {
        return Integer.BYTES
                + response.size(
                        new ObjectSerializationCache(), exchange.request().version());
    }

    private long recordUsage(Exchange exchange, QuotaKind kind, double amount) {
        return limit(exchange, kind).map(limit -> meters.record(limit, amount)).orElse(0L);
    }

    @SuppressWarnings(
            "ReferenceEquality") // Unchanged quotas are the same instance, and comparing their contents would be slow.
    private Optional<Limit> limit(Exchange exchange, QuotaKind kind) {
        ClientQuotas now = meters.quotas();
        if (exchange.clientId().length() > MAX_KEPT_ID_CHARS) {
            return now.of(kind, user(exchange.principal()), exchange.clientId());
        }
        if (now != cachedQuotas
                || !exchange.clientId().equals(clientId)
                || !exchange.principal().equals(principal)) {
            cachedQuotas = now;
            clientId = exchange.clientId();
            principal = exchange.principal();
            limits.clear();
            String user = user(principal);
            for (QuotaKind each : QuotaKind.values()) {
                now.of(each, user, clientId).ifPresent(limit -> limits.put(each, limit));
            }
        }
        return Optional.ofNullable(limits.get(kind));
    }

    private static String user(String principal) {
        return principal.substring(principal.indexOf(':') + 1);
    }
}
