package io.millrace.http.cluster;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.http.ApiRequest;
import io.millrace.http.spec.Param;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Serves a scatter-gather query from the ISR map, as far as the request accepts the age of the reports. It queries
 * only the other brokers. Without {@link #MAX_AGE}, it queries all of them, so a
 * client sees the effect of its own writes. Immutable.
 *
 * @param call the query that each broker answers
 * @param read returns the part of a broker's report that the query needs
 * @param render converts that part to the results that the broker's handler would return
 */
public record ReportedState<Q, T>(
        BrokerCall<Q, List<T>> call,
        IntFunction<Optional<BrokerReport>> read,
        Function<BrokerReport, Stream<T>> render) {
    public static final Param MAX_AGE = Param.number(
            "max_age_ms",
            "Oldest acceptable broker report in the ISR map. Brokers without such a report are queried. With 0, the default, all brokers are queried");

    /** The description of a result's {@code age_ms} field. */
    public static final String AGE = "Age of the broker's report, or 0 if the broker was queried";

    private static final long LONGEST_MAX_AGE_MS = 3_600_000;

    /** Returns the age that a request accepts; 0 if it needs current results. */
    public static long maxAgeMs(ApiRequest request) {
        return request.queryNumber(MAX_AGE.name(), 0, 0, LONGEST_MAX_AGE_MS);
    }

    /** Like {@link ScatterGather#query(BrokerCall, Object)}. */
    public Future<Gathered<T>> query(ScatterGather brokers, Q argument, long maxAgeMs) {
        List<T> results = new ArrayList<>();
        List<Integer> unreported = new ArrayList<>();
        for (int nodeId : brokers.reachable()) {
            Optional<BrokerReport> report = maxAgeMs == 0 ? Optional.empty() : read.apply(nodeId);
            report.filter(found -> found.ageMs() <= maxAgeMs)
                    .ifPresentOrElse(found -> render.apply(found).forEach(results::add), () -> unreported.add(nodeId));
        }
        return brokers.query(call, argument, unreported).map(queried -> {
            results.addAll(queried.results());
            return new Gathered<>(results, queried.unresponsive());
        });
    }

    /** Like {@link ScatterGather#queryAll}. */
    public Future<Gathered<T>> queryAll(ScatterGather brokers, Q argument, long maxAgeMs) {
        Stream<Integer> down = brokers.unreachable();
        return query(brokers, argument, maxAgeMs).map(found -> found.without(down));
    }
}
