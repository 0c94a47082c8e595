package io.millrace.feature.views;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ViewRegistration;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchPurpose;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One fetch that includes a view. It reads the logs, filters the result and repeats that from where it got to, until
 * it has enough matching records or its wait is over. Owned by the caller's context.
 */
final class ViewFetch {
    /** While nothing matches, the consumer's position and committed offset advance at least this often. */
    private static final long MAX_SKIP_NANOS = 5_000 * Clock.NANOS_PER_MS;

    /** Delays an empty response for which the consumer did not have to wait, because it would retry immediately. */
    private static final long BACKOFF_MS = 50;

    private final Request request;
    private final FetchCommand command;
    private final FetchService logs;
    private final ViewRuntime runtime;
    private final ClusterImage image;

    /** One entry for each read; null for a partition of an ordinary topic. */
    private final @Nullable PartitionScan[] scans;

    private final List<PartitionScan> viewScans = new ArrayList<>();
    private final Promise<List<Outcome<FetchedPartition>>> response = Promise.promise();
    private final long startNanos;
    private long deadlineNanos;

    /** What the partitions of a fetch share. */
    record Request(FetchCommand command, ResponseBudget budget, KnownGaps gaps, KnownMatches matches) {}

    ViewFetch(FetchCommand command, FetchService logs, ClusterImage image, ServedViews views, ViewRuntime runtime) {
        this.request = new Request(
                command, new ResponseBudget(runtime.memory(), command.maxBytes()), views.gaps(), views.matches());
        this.command = command;
        this.logs = logs;
        this.runtime = runtime;
        this.image = image;
        this.scans = new PartitionScan[command.reads().size()];
        this.startNanos = runtime.clock().nowNanos();
        this.deadlineNanos = startNanos + command.maxWaitMs() * Clock.NANOS_PER_MS;
        for (int index = 0; index < scans.length; index++) {
            PartitionRead read = command.reads().get(index);
            ViewRegistration registration = image.views().find(read.topicId(), read.topic());
            ServedView view = registration == null ? null : views.find(registration.id());
            if (view != null) {
                PartitionScan scan = new PartitionScan(request, read, view, runtime);
                scans[index] = scan;
                viewScans.add(scan);
            }
        }
    }

    Future<List<Outcome<FetchedPartition>>> start() {
        readLogs();
        return response.future().onComplete(ended -> request.budget().release());
    }

    private void readLogs() {
        List<PartitionRead> reads = new ArrayList<>(scans.length);
        for (int index = 0; index < scans.length; index++) {
            PartitionScan scan = scans[index];
            reads.add(scan == null ? command.reads().get(index) : scan.nextRead());
        }
        // The client's limit applies to what it is sent, so it bounds the read only if that has ordinary topics.
        int maxBytes = viewScans.size() < scans.length ? command.maxBytes() : 2 * PartitionScan.READ_BYTES;
        int minBytes = Math.min(
                command.minBytes() - request.budget().usedBytes(), viewScans.size() < scans.length ? maxBytes : 1);
        long waitMs =
                Math.max(0, deadlineNanos - runtime.clock().nowNanos() + Clock.NANOS_PER_MS - 1) / Clock.NANOS_PER_MS;
        logs.fetch(new FetchCommand(
                        command.isolation(),
                        minBytes,
                        maxBytes,
                        (int) waitMs,
                        reads,
                        command.clientRack(),
                        FetchPurpose.VIEW,
                        command.reader()))
                .onComplete(this::filter, response::fail);
    }

    private void filter(List<Outcome<FetchedPartition>> outcomes) {
        FilterRound round = new FilterRound(runtime.clock());
        List<Future<Void>> filtered = new ArrayList<>();
        boolean hasOtherResult = false;
        boolean hasRead = false;
        for (int index = 0; index < scans.length; index++) {
            PartitionScan scan = scans[index];
            Outcome<FetchedPartition> outcome = outcomes.get(index);
            hasRead |= sizeBytes(outcome) > 0;
            if (scan == null) {
                hasOtherResult |= isNews(outcome);
            } else {
                filtered.add(scan.accept(outcome, round));
            }
        }
        boolean mustRespond = hasOtherResult || !hasRead;
        Future.join(filtered).onComplete(done -> {
            if (mustRespond || isComplete()) {
                respond(outcomes);
            } else {
                // Through the event loop, because a round that only skips a known gap completes synchronously.
                runtime.vertx().getOrCreateContext().runOnContext(_ -> readLogs());
            }
        });
    }

    private static int sizeBytes(Outcome<FetchedPartition> outcome) {
        return outcome instanceof Outcome.Done<FetchedPartition> done
                ? done.value().records().sizeBytes()
                : 0;
    }

    private static boolean isNews(Outcome<FetchedPartition> outcome) {
        return !(outcome instanceof Outcome.Done<FetchedPartition> done)
                || done.value().records().sizeBytes() > 0
                || done.value().divergingEpoch().isPresent()
                || done.value().preferredReadReplica().isPresent();
    }

    /** Even a fetch that must not wait continues through a backlog for one round's time, to find its first record. */
    private boolean isComplete() {
        ResponseBudget budget = request.budget();
        if (budget.usedBytes() >= Math.max(1, command.minBytes())
                || budget.shouldRelease()
                || viewScans.stream().anyMatch(scan -> scan.mustRespondNow() || scan.isBlocked())) {
            return true;
        }
        long nowNanos = runtime.clock().nowNanos();
        deadlineNanos = Math.min(deadlineNanos, nowNanos + MAX_SKIP_NANOS);
        if (command.minBytes() > 0 && nowNanos < deadlineNanos) {
            return false;
        }
        return nowNanos - startNanos >= FilterRound.DURATION_NANOS
                || viewScans.stream().noneMatch(PartitionScan::isBehind);
    }

    private void respond(List<Outcome<FetchedPartition>> outcomes) {
        List<Outcome<FetchedPartition>> results = new ArrayList<>(scans.length);
        for (int index = 0; index < scans.length; index++) {
            PartitionScan scan = scans[index];
            results.add(scan == null ? countFetched(command.reads().get(index), outcomes.get(index)) : scan.finish());
        }
        if (viewScans.stream().anyMatch(PartitionScan::isBlocked)
                && results.stream().noneMatch(ViewFetch::isNews)) {
            runtime.vertx().setTimer(BACKOFF_MS, timer -> response.complete(results));
        } else {
            response.complete(results);
        }
    }

    private Outcome<FetchedPartition> countFetched(PartitionRead read, Outcome<FetchedPartition> outcome) {
        if (sizeBytes(outcome) > 0 && command.purpose() != FetchPurpose.VIEW) {
            (read.topicId().equals(TopicId.ZERO) ? image.topic(read.topic()) : image.topic(read.topicId()))
                    .flatMap(topic -> runtime.partitions().find(topic.id(), read.partition()))
                    .ifPresent(hosted -> hosted.onFetched(sizeBytes(outcome)));
        }
        return outcome;
    }
}
