package io.millrace.feature.search.query;

import io.millrace.metadata.TopicRegistration;
import io.millrace.http.ProblemCode;
import io.millrace.http.QueryParameters;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.MultiMap;
import java.util.function.Function;

/**
 * A request to copy records to another topic. Immutable.
 *
 * @param search the search that finds the records
 * @param chosen the explicitly selected records; empty to copy all matches
 */
record SendRequest(SearchRequest search, RecordSelection chosen, SendSink.Wish wish) {
    static final String[] PARAMETERS = {
        "target",
        "records",
        "rate",
        "keep_partition",
        "keep_time",
        "dry_run",
        "from",
        "to",
        "partitions",
        "order",
        "key",
        "value",
        "header",
        "text",
        "filter",
        "isolation",
        "decode"
    };

    private static final long MAX_RATE = 1_000_000;

    static SendRequest of(MultiMap query, TopicRegistration source, Function<String, TopicRegistration> topics) {
        QueryParameters parameters = new QueryParameters(query::get);
        String target = query.get("target");
        if (target == null || target.isBlank()) {
            throw new RequestRejectedException(ProblemCode.BAD_PARAMETER, "target must specify the destination topic.");
        }
        if (!query.contains("order")) {
            query.set("order", "oldest"); // Preserves the original order.
        }
        RecordSelection chosen = RecordSelection.read(query.contains("records") ? query.get("records") : "", source);
        SendSink.Wish wish = new SendSink.Wish(
                topics.apply(target.strip()),
                parameters.number("rate", 0, 0, MAX_RATE),
                parameters.isOn("keep_partition"),
                parameters.isOn("keep_time"),
                !parameters.isOn("dry_run"));
        return new SendRequest(SearchRequest.of(query, null, source), chosen, wish);
    }
}
