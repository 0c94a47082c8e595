package io.millrace.feature.search.query;

import com.google.common.hash.Hashing;
import io.millrace.http.ProblemCode;
import io.millrace.http.QueryParameters;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.MultiMap;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A request to copy records to another topic. Immutable.
 *
 * @param search the search that finds the records
 * @param selection the explicitly selected records; empty to copy all matches
 * @param rate the maximum records per second, or 0 for no limit
 * @param checksum of what must stay the same when the copy is resumed
 */
record SendRequest(
        SearchRequest search,
        RecordSelection selection,
        TopicRegistration target,
        long rate,
        boolean keepsPartition,
        boolean keepsTimestamp,
        boolean dryRun,
        int checksum) {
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
        TopicRegistration topic = topics.apply(target.strip());
        int checksum = checksum(query, topic);
        RecordSelection chosen = RecordSelection.parse(query.contains("records") ? query.get("records") : "", source);
        if (!chosen.isEmpty()) {
            query.set(
                    "partitions",
                    chosen.offsets().keySet().stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        query.set(
                "export", "true"); // Like an export, a copy starts at the oldest record and skips no offline partition.
        return new SendRequest(
                SearchRequest.of(query, Optional.empty(), source),
                chosen,
                topic,
                parameters.number("rate", 0, 0, MAX_RATE),
                parameters.flag("keep_partition"),
                parameters.flag("keep_time"),
                parameters.flag("dry_run"),
                checksum);
    }

    private static int checksum(MultiMap query, TopicRegistration target) {
        String parameters = query.entries().stream()
                .filter(each -> !Set.of("rate", "dry_run").contains(each.getKey()))
                .map(each -> each.getKey() + "=" + each.getValue())
                .sorted()
                .collect(Collectors.joining("\n"));
        return Hashing.crc32c()
                .hashString(target.id() + parameters, StandardCharsets.UTF_8)
                .asInt();
    }

    /** Rejects a target that accepts no records at all. */
    void checkTarget(ClusterImage image) {
        RecordProducer.readOnlyError(image, target).ifPresent(error -> {
            throw new RequestRejectedException(ProblemCode.BAD_PARAMETER, error);
        });
    }
}
