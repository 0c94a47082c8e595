package io.millrace.feature.mirror.runtime;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.rejectIf;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.UseCases;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.common.text.Amounts;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.QuietPeriod;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.controller.MirroredSchedules;
import io.millrace.feature.mirror.runtime.SourceComparisons.Comparison;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Promotes the topics of a link after a verification. Thread-safe because its parts are. */
public final class Promotion {
    /** The maximum number of topics named in a message. */
    private static final int MAX_NAMED = 5;

    /** A failover waits this long for a first response of the source. */
    private static final long PROBE_MS = 3_000;

    /** A failover waits this long for the verification of a source that responds. */
    private static final long FAILOVER_VERIFY_MS = 8_000;

    /** The pause between two comparisons. Slower producers are detected by their {@link QuietPeriod}. */
    private static final long QUIET_MS = 1_000;

    private final Vertx vertx;
    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final SourceComparisons comparisons;
    private final MirrorVerifier verifier;

    /** The number of records of each topic that are not mirrored yet, and the topics for which that is unknown. */
    public record Plan(Map<String, Long> missing, List<String> uncompared) {}

    /**
     * The result of a cut-over or failover.
     *
     * @param late by topic, the records that were written to the source during the promotion
     */
    public record Result(
            List<String> topics,
            Map<String, Long> late,
            boolean verified,
            Report report,
            @Nullable Boolean sourceReachable,
            @Nullable Integer groups) {}

    Promotion(MirrorService.Dependencies ports, OpenLinks open, MirrorVerifier verifier) {
        this.vertx = ports.vertx();
        this.cluster = ports.cluster();
        this.metadata = ports.metadata();
        this.comparisons = new SourceComparisons(open, cluster, ports.logs());
        this.verifier = verifier;
    }

    public Future<Outcome<Plan>> plan(String link, NameFilter topics) {
        return UseCases.attempt(vertx, () -> {
            requirePromotable(link, topics);
            Comparison found = comparisons.compare(link, topics);
            return new Plan(byTopic(found.missing()), found.uncompared());
        });
    }

    private void requirePromotable(String link, NameFilter topics) {
        rejectIf(MirroredSchedules.promotionError(cluster.image(), link, topics::matches)
                .map(error -> new OperationError(Reason.INVALID_REQUEST, error)));
    }

    /**
     * Verifies first, because configs, committed offsets and ACLs are not compared after a promotion. The response is never {@code verified}:
     * the source's producers were not checked, so only a later verification shows which records were left behind.
     */
    public Future<Outcome<Result>> failover(String link, VerifyScope scope, Supplier<Future<Report>> allNodes) {
        return UseCases.attempt(vertx, () -> {
            requirePromotable(link, scope.topics());
            Future<Void> probe = comparisons.probe(link).timeout(PROBE_MS, TimeUnit.MILLISECONDS);
            Report report = await(probe.compose(reachable ->
                            verifier.verify(link, scope, allNodes).timeout(FAILOVER_VERIFY_MS, TimeUnit.MILLISECONDS))
                    .otherwise(failure -> notCompared(failure, probe.succeeded())));
            return new Result(promote(link, scope.topics()::matches), Map.of(), false, report, probe.succeeded(), null);
        });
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
    public Future<Outcome<Result>> cutOver(MirrorLink link, VerifyScope scope, Supplier<Future<Report>> allNodes) {
        String name = link.name();
        return UseCases.attempt(vertx, () -> {
            requirePromotable(name, scope.topics());
            if (link.options().paused()) {
                throw new Rejection(
                        Reason.INVALID_REQUEST,
                        "The link '%s' is paused. Resume it first: millrace mirror resume %s".formatted(name, name));
            }
            Comparison first = comparisons.compare(name, scope.topics());
            rejectIfLagging(first);
            Report report = await(verifier.verify(name, scope, allNodes));
            await(vertx.timer(QUIET_MS));
            Comparison last = comparisons.compare(name, scope.topics());
            rejectIfLagging(last);
            rejectIfSourceWritten(last.writtenSince(first));
            rejectIf(report.error("Not ready for the cut-over:", "\n  "));
            if (!last.topics().equals(first.topics())) {
                throw new Rejection(
                        Reason.ILLEGAL_STATE, "The set of mirrored topics changed during the verification. Try again.");
            }
            List<String> topics = promote(name, last.topics()::contains);
            // The topics are writable whatever the source does now, so a failure to check it again is part of the
            // response.
            Future<Map<TopicPartition, Long>> late = comparisons.writtenSince(name, last);
            Future<Integer> groups = comparisons.groups(name);
            await(Future.join(late, groups).otherwiseEmpty());
            return new Result(
                    topics,
                    late.succeeded() ? byTopic(late.result()) : Map.of(),
                    late.succeeded() && late.result().isEmpty(),
                    report,
                    null,
                    groups.succeeded() ? groups.result() : null);
        });
    }

    /** Returns the names of the topics that were mirrors. */
    private List<String> promote(String link, Predicate<String> names) {
        return require(metadata.submit(state -> MirrorDecisions.promote(state, link, names)));
    }

    private static void rejectIfLagging(Comparison comparison) {
        if (!comparison.recreated().isEmpty()) {
            throw new Rejection(
                    Reason.ILLEGAL_STATE,
                    ("These topics were deleted and recreated at the source: %s. The mirror topics contain the"
                                    + " records of the old topics. Delete them to mirror the new topics, or fail over to keep the"
                                    + " old records.")
                            .formatted(String.join(", ", comparison.recreated())));
        }
        Map<String, Long> missing = byTopic(comparison.missing());
        if (!missing.isEmpty()) {
            throw new Rejection(
                    Reason.ILLEGAL_STATE,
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
            throw new Rejection(
                    Reason.ILLEGAL_STATE,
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
}
