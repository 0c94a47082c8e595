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
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.MirrorLink;
import io.millrace.metadata.NameFilter;
import io.vertx.core.Future;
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

    /** The fields of a promotion request include those of a verification request. */
    private Future<Report> verifyOnThisNode(ApiRequest request, boolean cutOver) {
        return mirrors.verifier()
                .verifyOnThisNode(
                        request.pathParameter("link"), scope(request.bodyAs(PromotedTopics.Request.class), cutOver));
    }

    private static VerifyScope scope(PromotedTopics.Request body, boolean cutOver) {
        List<String> names = body.topics();
        try {
            return new VerifyScope(
                    names.isEmpty() ? NameFilter.ALL : new NameFilter(names, List.of()),
                    Check.toSkip(body.skipChecks()),
                    cutOver,
                    cutOver ? Optional.ofNullable(body.quietMs()) : Optional.empty());
        } catch (IllegalArgumentException invalid) {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, String.valueOf(invalid.getMessage()));
        }
    }

    Future<LinkVerification> verify(String link, ApiRequest request, LinkVerification.Request body) {
        VerifyScope scope = scope(new PromotedTopics.Request(body.topics(), false, body.skipChecks(), null), false);
        return mirrors.verifier()
                .verify(link, scope, () -> nodes.run(VERIFY, request))
                .map(LinkVerification::of);
    }

    private VerifyScope promotionScope(MirrorLink link, PromotedTopics.Request body) {
        VerifyScope scope = scope(body, true);
        mirrors.promotionError(link.name(), scope.topics()::matches).ifPresent(error -> {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, error);
        });
        return scope;
    }

    Future<PromotionPlan> plan(MirrorLink link, PromotedTopics.Request body) {
        return compare(link.name(), promotionScope(link, body))
                .map(found -> new PromotionPlan(byTopic(found.missing()), found.uncompared()));
    }

    Future<PromotedTopics> promote(MirrorLink link, ApiRequest request, PromotedTopics.Request body) {
        VerifyScope scope = promotionScope(link, body);
        if (body.now()) {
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
    private Future<PromotedTopics> failover(String link, VerifyScope scope, ApiRequest request) {
        Future<Void> probe = mirrors.comparisons().probe(link).timeout(PROBE_MS, TimeUnit.MILLISECONDS);
        return probe.compose(reachable -> mirrors.verifier()
                        .verify(link, scope, () -> nodes.run(VERIFY, request))
                        .timeout(FAILOVER_VERIFY_MS, TimeUnit.MILLISECONDS))
                .otherwise(failure -> notCompared(failure, probe.succeeded()))
                .compose(report -> mirrors.promote(link, scope.topics()::matches)
                        .map(outcome -> new PromotedTopics(
                                Problems.valueOf(outcome),
                                Map.of(),
                                false,
                                LinkVerification.of(report),
                                probe.succeeded(),
                                null)));
    }

    private static Report notCompared(Throwable failure, boolean reachable) {
        String timeout = reachable
                ? "The verification did not finish within %s s.".formatted(FAILOVER_VERIFY_MS / 1_000)
                : "The source did not respond within %s s.".formatted(PROBE_MS / 1_000);
        return Report.EMPTY.plus(Difference.unknown(
                Check.RECORDS,
                "Nothing could be compared. "
                        + (failure instanceof TimeoutException ? timeout : MirrorSourceException.messageOf(failure))));
    }

    /** The end offsets of the source must be the same before and after the verification. */
    private Future<PromotedTopics> cutOver(String link, VerifyScope scope, ApiRequest request) {
        return compare(link, scope).compose(first -> {
            rejectIfLagging(first);
            return mirrors.verifier()
                    .verify(link, scope, () -> nodes.run(VERIFY_CUT_OVER, request))
                    .compose(report -> MirrorResource.mapSourceErrors(
                                    () -> mirrors.comparisons().compareLater(link, scope.topics()))
                            .compose(last -> {
                                rejectIfLagging(last);
                                rejectIfSourceWritten(last.writtenSince(first));
                                NodeReports.requireClean(report, "Not ready for the cut-over:", "\n  ");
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
    private Future<PromotedTopics> promoted(String link, List<String> topics, Comparison last, Report report) {
        Future<Map<TopicPartition, Long>> late = mirrors.comparisons().writtenSince(link, last);
        Future<Integer> groups = mirrors.comparisons().groups(link);
        return Future.join(late, groups)
                .transform(all -> Future.succeededFuture(new PromotedTopics(
                        topics,
                        late.succeeded() ? byTopic(late.result()) : Map.of(),
                        late.succeeded() && late.result().isEmpty(),
                        LinkVerification.of(report),
                        null,
                        groups.succeeded() ? groups.result() : null)));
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
        Map<String, Long> missing = byTopic(comparison.missing());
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
                                    some(missing.keySet())));
        }
    }

    /** Further writes would exist only on the source, even if the mirror is caught up right now. */
    private static void rejectIfSourceWritten(Map<TopicPartition, Long> written) {
        Map<String, Long> topics = byTopic(written);
        if (!topics.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    ("Producers are still writing to %s at the source. Stop them first, or fail over without their"
                                    + " new records.")
                            .formatted(String.join(", ", topics.keySet())));
        }
    }

    private static String some(Set<String> topics) {
        int more = topics.size() - MAX_NAMED;
        return topics.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    private static Map<String, Long> byTopic(Map<TopicPartition, Long> records) {
        Map<String, Long> sums = new TreeMap<>();
        records.forEach((partition, count) -> sums.merge(partition.topic(), count, Long::sum));
        return sums;
    }

    private Future<Comparison> compare(String link, VerifyScope scope) {
        return MirrorResource.mapSourceErrors(() -> mirrors.comparisons().compare(link, scope.topics()));
    }
}
