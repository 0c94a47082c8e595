package io.millrace.http.cluster;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.ScatterGather.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Serves a scatter-gather query from the ISR map, as far as the request accepts the age of the reports. It queries
 * only the other brokers, such as those of an earlier version. Without {@value #MAX_AGE}, it queries all of them, so a
 * client sees the effect of its own writes. Immutable.
 *
 * @param handler the name of the handler that answers the query on each broker
 * @param read returns the part of a broker's report that the query needs
 * @param render converts that part to the results that the broker's handler would return
 */
public record ReportedState(
        String handler, IntFunction<Optional<BrokerReport>> read, Function<BrokerReport, Stream<JsonObject>> render) {

    /** The query parameter for the oldest acceptable report. */
    public static final String MAX_AGE = "max_age_ms";

    /** The field that each result gets: the age of its report, or 0 if the broker was queried. */
    public static final String AGE = "age_ms";

    private static final long LONGEST_MAX_AGE_MS = 3_600_000;

    /** Returns the age that a request accepts; 0 if it needs current results. */
    public static long maxAgeMs(ApiRequest request) {
        return request.queryNumber(MAX_AGE, 0, 0, LONGEST_MAX_AGE_MS);
    }

    /** Returns the results of the given brokers. Results that name their broker are sorted by it. */
    public Future<Responses> query(ScatterGather brokers, ApiRequest request, List<Integer> nodeIds) {
        long maxAgeMs = maxAgeMs(request);
        List<JsonObject> results = new ArrayList<>();
        List<Integer> unreported = new ArrayList<>();
        for (int nodeId : nodeIds) {
            Optional<BrokerReport> report = maxAgeMs == 0 ? Optional.empty() : read.apply(nodeId);
            report.filter(found -> found.ageMs() <= maxAgeMs)
                    .ifPresentOrElse(
                            found -> render.apply(found).forEach(result -> results.add(result.put(AGE, found.ageMs()))),
                            () -> unreported.add(nodeId));
        }
        return brokers.query(handler, request, unreported).map(queried -> {
            queried.results().forEach(result -> results.add(result.put(AGE, 0L)));
            results.sort(Comparator.comparing(result -> result.getInteger("broker", 0)));
            return new Responses(results, queried.unresponsive());
        });
    }

    /** Like {@link ScatterGather#query(String, ApiRequest)}. */
    public Future<Responses> query(ScatterGather brokers, ApiRequest request) {
        return query(brokers, request, brokers.reachable());
    }

    /** Like {@link ScatterGather#queryAll}. */
    public Future<Responses> queryAll(ScatterGather brokers, ApiRequest request) {
        return query(brokers, request).map(brokers.unreachableAsUnanswered());
    }
}
