package io.millrace.feature.search.query;

import io.millrace.http.ProblemCode;
import io.millrace.http.QueryParameters;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A request to copy records to another topic. Immutable.
 *
 * @param search the search that finds the records
 * @param selection the explicitly selected records; empty to copy all matches
 */
record SendRequest(SearchRequest search, RecordSelection selection, SendSink.CopyOptions options) {
    static final List<Param> PARAMETERS = List.of(
            Param.text("target", "Destination topic"),
            Param.text("records", "Records to select, as a comma-separated list of PARTITION:OFFSET"),
            Param.number("rate", "Maximum records per second"),
            Param.flag(
                    "keep_partition",
                    "Whether to write each record to the same partition number as in the source topic"),
            Param.flag("keep_time", "Whether to preserve record timestamps"));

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
        RecordSelection chosen = RecordSelection.parse(query.contains("records") ? query.get("records") : "", source);
        SendSink.CopyOptions wish = new SendSink.CopyOptions(
                topics.apply(target.strip()),
                parameters.number("rate", 0, 0, MAX_RATE),
                parameters.flag("keep_partition"),
                parameters.flag("keep_time"),
                !parameters.flag("dry_run"));
        return new SendRequest(SearchRequest.of(query, Optional.empty(), source), chosen, wish);
    }
}
