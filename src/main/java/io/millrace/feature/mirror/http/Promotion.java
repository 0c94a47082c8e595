package io.millrace.feature.mirror.http;

import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.runtime.MirrorService;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.millrace.feature.mirror.runtime.SourceComparisons.Comparison;
import io.millrace.feature.mirror.runtime.VerifyScope;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.MirrorLink;
import io.millrace.metadata.NameFilter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Verifies a link, and promotes its topics once the verification passes. Thread-safe because its parts are. */
final class Promotion {
    private static final String VERIFY = "mirror-verify";
    private static final String VERIFY_CUT_OVER = "mirror-verify-cut-over";

    /** The maximum number of topics named in a message. */
    private static final int MAX_NAMED = 5;

    private static final long MAX_QUIET_MS = 86_400_000;

    /** A failover waits this long for a first response of the source. */
    private static final long PROBE_MS = 3_000;

    /** A failover waits this long for the verification of a source that responds. */
    private static final long FAILOVER_VERIFY_MS = 8_000;

    private final MirrorService mirrors;
    private final NodeReports nodes;

    Promotion(MirrorService mirrors, NodeReports nodes) {
        this.mirrors = mirrors;
        this.nodes = nodes;
        nodes.register(VERIFY, request -> verifyOnThisNode(request, false));
        nodes.register(VERIFY_CUT_OVER, request -> verifyOnThisNode(request, true));
    }

    private Future<Report> verifyOnThisNode(ApiRequest request, boolean cutOver) {
        return mirrors.verifier().verifyOnThisNode(request.pathParameter("link"), scope(request.json(), cutOver));
    }

    private static VerifyScope scope(JsonFields body, boolean cutOver) {
        List<String> names = body.texts("topics");
        try {
            return new VerifyScope(
                    names.isEmpty() ? NameFilter.ALL : new NameFilter(names, List.of()),
                    Check.toSkip(body.texts("skip_checks")),
                    cutOver,
                    cutOver ? body.number("quiet_ms", 0, MAX_QUIET_MS) : Optional.empty());
        } catch (IllegalArgumentException invalid) {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, String.valueOf(invalid.getMessage()));
        }
    }

    /** Expects a body such as {@code {"topics": ["orders"], "skip_checks": ["acls"]}}. */
    Future<ApiReply> verify(String link, ApiRequest request) {
        JsonFields body = request.json();
        VerifyScope scope = scope(body, false);
        body.rejectUnknownFields();
        return mirrors.verifier()
                .verify(link, scope, () -> nodes.run(VERIFY, request))
                .map(report -> ApiReply.json(NodeReports.json(report).put("verified", report.isVerified())));
    }

    /**
     * Expects a body such as {@code {"topics": ["orders"], "now": true}}. With {@code now} it is a failover, which
     * proceeds regardless of the verification result.
     */
    Future<ApiReply> promote(MirrorLink link, ApiRequest request) {
        JsonFields body = request.json();
        VerifyScope scope = scope(body, true);
        boolean now = body.flag("now").orElse(false);
        body.rejectUnknownFields();
        if (request.queryFlag("dry_run")) {
            return compare(link.name(), scope)
                    .map(found -> ApiReply.json(new JsonObject()
                            .put("missing", byTopic(found.missing()))
                            .put("unknown", new JsonArray(found.uncompared()))));
        }
        if (now) {
            return failover(
                    link.name(), new VerifyScope(scope.topics(), scope.skipped(), false, Optional.empty()), request);
        }
        if (link.options().paused()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The link '%s' is paused. Resume it first: millrace mirror resume %s"
                            .formatted(link.name(), link.name()));
        }
        return cutOver(link.name(), scope, request);
    }

    /**
     * Verifies first, because configs, committed offsets and ACLs are not compared after a promotion. The response is never {@code verified}:
     * the source's producers were not checked, so only a later verification shows which records were left behind.
     */
    private Future<ApiReply> failover(String link, VerifyScope scope, ApiRequest request) {
        Future<Void> probe = mirrors.comparisons().probe(link).timeout(PROBE_MS, TimeUnit.MILLISECONDS);
        return probe.compose(reachable -> mirrors.verifier()
                        .verify(link, scope, () -> nodes.run(VERIFY, request))
                        .timeout(FAILOVER_VERIFY_MS, TimeUnit.MILLISECONDS))
                .otherwise(failure -> notCompared(failure, probe.succeeded()))
                .compose(report -> mirrors.promote(link, scope.topics()::matches)
                        .map(outcome -> ApiReply.json(reply(Problems.valueOf(outcome), Map.of())
                                .put("verified", false)
                                .put("source_reachable", probe.succeeded())
                                .put("verification", NodeReports.json(report)))));
    }

    private static Report notCompared(Throwable failure, boolean reachable) {
        String timeout = reachable
                ? "The verification did not finish within %d s.".formatted(FAILOVER_VERIFY_MS / 1_000)
                : "The source did not respond within %d s.".formatted(PROBE_MS / 1_000);
        return Report.EMPTY.plus(Difference.unknown(
                Check.RECORDS,
                "Nothing could be compared. "
                        + (failure instanceof TimeoutException ? timeout : MirrorSourceException.messageOf(failure))));
    }

    /** The end offsets of the source must be the same before and after the verification. */
    private Future<ApiReply> cutOver(String link, VerifyScope scope, ApiRequest request) {
        return compare(link, scope).compose(first -> {
            rejectIfLagging(first);
            return mirrors.verifier()
                    .verify(link, scope, () -> nodes.run(VERIFY_CUT_OVER, request))
                    .compose(report -> MirrorResource.mapSourceErrors(
                                    () -> mirrors.comparisons().compareLater(link, scope.topics()))
                            .compose(last -> {
                                rejectIfLagging(last);
                                rejectIfSourceWritten(last.writtenSince(first));
                                NodeReports.requireClean(report, "Not ready for the cut-over:");
                                if (!last.topics().equals(first.topics())) {
                                    throw new RequestRejectedException(
                                            ProblemCode.ILLEGAL_STATE,
                                            "The set of mirrored topics changed during the verification. Try again.");
                                }
                                return mirrors.promote(link, last.topics()::contains)
                                        .compose(outcome -> promoted(link, Problems.valueOf(outcome), last, report));
                            }));
        });
    }

    /** The topics are writable whatever the source does now, so a failure to check it again is part of the response. */
    private Future<ApiReply> promoted(String link, List<String> topics, Comparison last, Report report) {
        Future<Map<TopicPartition, Long>> late = mirrors.comparisons().writtenSince(link, last);
        Future<Integer> groups = mirrors.comparisons().groups(link);
        return Future.join(late, groups).transform(all -> {
            JsonObject reply = reply(topics, late.succeeded() ? late.result() : Map.of())
                    .put("verified", late.succeeded() && late.result().isEmpty())
                    .put("verification", NodeReports.json(report));
            return Future.succeededFuture(
                    ApiReply.json(groups.succeeded() ? reply.put("groups", groups.result()) : reply));
        });
    }

    /** Reports the promoted topics and, per topic, the records written to the source during the promotion. */
    private static JsonObject reply(List<String> promoted, Map<TopicPartition, Long> late) {
        return new JsonObject().put("promoted", new JsonArray(promoted)).put("late", byTopic(late));
    }

    private static void rejectIfLagging(Comparison comparison) {
        if (!comparison.recreated().isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    ("These topics were deleted and recreated at the source: %s. The mirror topics contain the"
                                    + " records of the old topics. Delete them to mirror the new topics, or fail over to keep the"
                                    + " old records.")
                            .formatted(String.join(", ", comparison.recreated())));
        }
        JsonObject missing = byTopic(comparison.missing());
        if (!missing.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "%s not mirrored yet, in %s. Wait for the mirror to catch up, or fail over without them."
                            .formatted(
                                    Amounts.count(
                                            comparison.missing().values().stream()
                                                    .mapToLong(Long::longValue)
                                                    .sum(),
                                            "record is",
                                            "records are"),
                                    some(missing.fieldNames())));
        }
    }

    /** Further writes would exist only on the source, even if the mirror is caught up right now. */
    private static void rejectIfSourceWritten(Map<TopicPartition, Long> written) {
        JsonObject topics = byTopic(written);
        if (!topics.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    ("Producers are still writing to %s at the source. Stop them first, or fail over without their"
                                    + " new records.")
                            .formatted(String.join(", ", topics.fieldNames())));
        }
    }

    private static String some(Set<String> topics) {
        int more = topics.size() - MAX_NAMED;
        return topics.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    private static JsonObject byTopic(Map<TopicPartition, Long> records) {
        Map<String, Long> sums = new TreeMap<>();
        records.forEach((partition, count) -> sums.merge(partition.topic(), count, Long::sum));
        JsonObject json = new JsonObject();
        sums.forEach(json::put);
        return json;
    }

    private Future<Comparison> compare(String link, VerifyScope scope) {
        return MirrorResource.mapSourceErrors(() -> mirrors.comparisons().compare(link, scope.topics()));
    }
}
