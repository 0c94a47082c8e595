package io.millrace.net;

import io.millrace.common.Clock;
import io.millrace.quota.ClientQuotas;
import io.millrace.quota.ClientQuotas.Limit;
import io.millrace.quota.QuotaKind;
import io.millrace.quota.QuotaMeters;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Charges the requests of one connection to the quotas of its client, and says for how long the connection is not to be read. A client
 * that is beyond a quota is answered at once, and told to wait (KIP-219).
 *
 * <p>Confined to the connection's event loop. Without quotas it is one comparison for each request.
 */
final class ConnectionQuotas {
    /** More than this is not asked of a client for the time that its requests took. */
    private static final long MOST_FOR_TIME_MS = 1_000;

    /** A longer client ID is looked up for each request, so that idle connections do not keep it. */
    private static final int MAX_KEPT_ID_CHARS = 256;

    private final QuotaMeters meters;
    private final Clock clock;

    /** Whose limits are known below, and by which quotas. */
    private ClientQuotas known = ClientQuotas.NONE;

    private String principal = "";
    private String clientId = "";
    private final Map<QuotaKind, Limit> limits = new EnumMap<>(QuotaKind.class);

    ConnectionQuotas(QuotaMeters meters, Clock clock) {
        this.meters = meters;
        this.clock = clock;
    }

    /** Whether anything is to be charged. */
    boolean apply() {
        return !meters.quotas().isEmpty();
    }

    /** Has a request handled, and notes what it takes of this thread. */
    void begin(Exchange exchange, Runnable handle) {
        limitFetch(exchange);
        exchange.limitedBy(this);
        long beganNanos = clock.nowNanos();
        handle.run();
        exchange.worked(clock.nowNanos() - beganNanos);
    }

    /** Has a fetch ask for no more than its client may get at once. */
    private void limitFetch(Exchange exchange) {
        ApiMessage request = exchange.request().body().data();
        if (request instanceof FetchRequestData fetch) {
            most(exchange).ifPresent(most -> fetch.setMaxBytes(Math.min(fetch.maxBytes(), most)));
        } else if (request instanceof ShareFetchRequestData fetch) {
            most(exchange).ifPresent(most -> fetch.setMaxBytes(Math.min(fetch.maxBytes(), most)));
        }
    }

    private Optional<Integer> most(Exchange exchange) {
        return limit(exchange, QuotaKind.FETCHED_BYTES).map(limit ->
                (int) Math.min(Integer.MAX_VALUE, Math.max(1, meters.most(limit))));
    }

    /**
     * Charges a request that is about to be answered, and says in the answer how long to wait.
     *
     * @return milliseconds for which the connection is not to be read; 0 for a client that is within its quotas
     */
    long charge(Exchange exchange) {
        ApiKeys key = exchange.request().key();
        long waitMs = use(exchange, QuotaKind.REQUEST_TIME, exchange.workedNanos() / percent());
        waitMs = Math.max(exchange.waitMs(), Math.min(waitMs, MOST_FOR_TIME_MS));
        if (key == ApiKeys.PRODUCE) {
            waitMs = Math.max(
                    waitMs,
                    use(exchange, QuotaKind.PRODUCED_BYTES, exchange.request().bodyBytes()));
        }
        Optional<ApiMessage> answer = exchange.answer();
        if ((key == ApiKeys.FETCH || key == ApiKeys.SHARE_FETCH)
                && answer.isPresent()
                && limit(exchange, QuotaKind.FETCHED_BYTES).isPresent()) {
            waitMs = Math.max(waitMs, use(exchange, QuotaKind.FETCHED_BYTES, bytes(exchange, answer.get())));
        }
        return tell(exchange, waitMs);
    }

    /** Says in the answer how long the client has to wait, if it has to; returns the same time. */
    static long tell(Exchange exchange, long waitMs) {
        if (waitMs > 0) {
            exchange.answer().ifPresent(answer -> ThrottleTime.set(answer, (int) Math.min(Integer.MAX_VALUE, waitMs)));
        }
        return waitMs;
    }

    /**
     * Counts changed partitions, unless the client is beyond its quota and can be refused.
     *
     * @return how long it has to wait; empty when it is within its quota
     */
    Optional<Long> change(Exchange exchange, int partitions, boolean refuses) {
        Optional<Limit> limit = limit(exchange, QuotaKind.MUTATIONS);
        return refuses
                ? limit.flatMap(one -> meters.refusedMs(one, partitions))
                : limit.map(one -> meters.use(one, partitions)).filter(waitMs -> waitMs > 0);
    }

    /** Nanoseconds in a percent of a thread's second. */
    private static double percent() {
        return TimeUnit.SECONDS.toNanos(1) / 100.0;
    }

    /** The whole answer with its length, as Kafka counts it. */
    private static double bytes(Exchange exchange, ApiMessage answer) {
        return Integer.BYTES
                + answer.size(new ObjectSerializationCache(), exchange.request().version());
    }

    private long use(Exchange exchange, QuotaKind kind, double amount) {
        return limit(exchange, kind).map(limit -> meters.use(limit, amount)).orElse(0L);
    }

    @SuppressWarnings(
            "ReferenceEquality") // Quotas that did not change are the same object, and comparing all of them takes
    // time.
    private Optional<Limit> limit(Exchange exchange, QuotaKind kind) {
        ClientQuotas now = meters.quotas();
        if (exchange.clientId().length() > MAX_KEPT_ID_CHARS) {
            return now.of(kind, user(exchange.principal()), exchange.clientId());
        }
        if (now != known
                || !exchange.clientId().equals(clientId)
                || !exchange.principal().equals(principal)) {
            known = now;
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
