package io.millrace.feature.queues.http.dlq;

import io.millrace.common.TopicId;
import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.feature.queues.http.dlq.FailedJobMessages.RedrivenJobs;
import io.millrace.feature.queues.http.model.DlqOffset;
import io.millrace.feature.queues.http.model.DlqSelection;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Redrives the failed jobs of a queue, for a caller that has checked the permissions. It runs on the broker that resolves DLQ records,
 * so that they are read once. Thread-safe because it has no state of its own.
 */
record QueueRedrives(
        DeadLetterRoutes.Dependencies broker,
        DeadLetterReader reads,
        DeadLetterLedger ledger,
        DeadLetterScanRequests scans,
        RedriveTasks tasks,
        DeadLetterResource resource) {
    static final int MAX_FAILURES = 100;

    private static final BrokerCall<Jobs, RedrivenJobs> ON_OWNER =
            BrokerCall.of("queue-redrive", Jobs.class, RedrivenJobs.class);
    private static final int TIMEOUT_MS = 60_000;

    /** Enough for a partition to change its leader, and leaves half of a request's time for the other partitions. */
    private static final int MAX_PAUSES = 10;

    private static final long PAUSE_MS = 1_000;

    /**
     * The jobs to redrive.
     *
     * @param topicId the ID of the topic in which they have failed
     * @param chosen empty for all jobs
     * @param mayCopy whether the caller may write to the topic
     */
    record Jobs(String dlq, String groupId, String topicId, List<DlqOffset> chosen, boolean mayCopy) {}

    /** The result so far. Confined to its request. */
    private static final class Tally {
        private final Set<DlqOffset> unknown;
        private final List<String> failures = new ArrayList<>();
        private long redriven;
        private int pauses;

        /** Whether records were left that another request may redrive. */
        private boolean retriable;

        Tally(List<DlqOffset> chosen) {
            unknown = new LinkedHashSet<>(chosen);
        }

        boolean add(long jobs, List<String> reasons) {
            redriven += jobs;
            reasons.stream().limit(MAX_FAILURES - failures.size()).forEach(failures::add);
            return true;
        }

        boolean add(Redrive.Result result) {
            retriable |= result.failures().hasRetriable();
            return add(
                    result.inPlace().size() + result.copied().size(),
                    result.failures().messages());
        }

        RedrivenJobs end(boolean scannedAll) {
            add(
                    0,
                    scannedAll
                            ? unknown.stream().map(QueueRedrives::unknownError).toList()
                            : List.of());
            return new RedrivenJobs(redriven, failures, scannedAll && !retriable, null);
        }
    }

    static String unknownError(DlqOffset id) {
        return id.partition() + ":" + id.offset()
                + " is not a failed record of this queue. It may have been redriven or discarded.";
    }

    /** Starts serving requests from other brokers. */
    void serve() {
        broker.forwarded()
                .register(ON_OWNER, (jobs, permissions) -> scans.runForBroker(caller -> onOwner(jobs, caller)));
    }

    Future<RedrivenJobs> redrive(Jobs jobs, ScanCaller caller) {
        return resource.owner()
                .compose(owner -> owner == broker.forwarded().nodeId()
                        ? onOwner(jobs, caller)
                        : broker.forwarded().call(owner, ON_OWNER, jobs, TIMEOUT_MS));
    }

    /** Routes the chosen jobs as a redrive would, and adds their IDs to one of two lists. */
    Future<RedrivenJobs> plan(Jobs jobs, List<String> inPlace, List<String> copies, ScanCaller caller) {
        Tally tally = new Tally(jobs.chosen());
        return scan(jobs, caller)
                .run(page -> tasks.route(page.deadLetters(), RedriveDestination.automatic(jobs.mayCopy()))
                        .map(routes -> {
                            page.deadLetters()
                                    .forEach(job -> tally.unknown.remove(new DlqOffset(job.partition(), job.offset())));
                            routes.inPlace().forEach(job -> inPlace.add(FailedJobResource.idOf(job)));
                            routes.copies().forEach(job -> copies.add(FailedJobResource.idOf(job)));
                            return tally.add(new Redrive.Result(routes.inPlace(), routes.copies(), routes.failures()));
                        }))
                .map(tally::end);
    }

    private static boolean is(ProblemCode code, Throwable failure) {
        return failure instanceof RequestRejectedException rejected
                && rejected.problem().code() == code;
    }

    private Future<RedrivenJobs> onOwner(Jobs jobs, ScanCaller caller) {
        Tally tally = new Tally(jobs.chosen());
        TopicRegistration dlq = dlqOf(jobs);
        RedriveDestination to = RedriveDestination.automatic(jobs.mayCopy());
        Function<DeadLetterScan.Page, Future<Boolean>> write = page -> redrivePage(dlq, page, to, tally, caller);
        return scans.reservePages(() -> tasks.onOwner(() -> {
                    DeadLetterScan scan = scan(jobs, caller).inPagesOf(DeadLetterScanRequests.PAGE_BYTES);
                    return DeadLetterScanRequests.READS_AHEAD
                            ? new ReadAhead(write::apply, caller::isExpired).run(scan::run)
                            : scan.run(write);
                }))
                .map(tally::end);
    }

    /**
     * Only the routing is retried, which changes nothing. A write without a response may have succeeded, and a worker may have done
     * its jobs since.
     */
    private Future<Boolean> redrivePage(
            TopicRegistration dlq, DeadLetterScan.Page page, RedriveDestination to, Tally tally, ScanCaller caller) {
        return tasks.withOpen(dlq, page.partition(), page.deadLetters(), open -> {
                    if (!tally.unknown.isEmpty()) {
                        open.forEach(job -> tally.unknown.remove(new DlqOffset(job.partition(), job.offset())));
                    }
                    return tasks.route(open, to)
                            .compose(routes -> routes.failures().hasRetriable()
                                            && tally.pauses++ < MAX_PAUSES
                                            && !caller.isExpired()
                                    ? Future.succeededFuture(false)
                                    : tasks.redriveAndResolve(dlq, page, routes, to)
                                            .map(tally::add));
                })
                .compose(isDone -> isDone
                        ? Future.succeededFuture(true)
                        : broker.vertx().timer(PAUSE_MS).compose(due -> redrivePage(dlq, page, to, tally, caller)))
                .recover(failure -> is(ProblemCode.ILLEGAL_STATE, failure)
                        ? Future.succeededFuture(tally.add(
                                0,
                                List.of(((RequestRejectedException) failure)
                                        .problem()
                                        .detail())))
                        : Future.failedFuture(failure));
    }

    private TopicRegistration dlqOf(Jobs jobs) {
        return broker.cluster().image().topic(jobs.dlq()).orElseThrow(QueueRedrives::topicMissing);
    }

    private static RequestRejectedException topicMissing() {
        return new RequestRejectedException(
                ProblemCode.RETRIABLE, "The queue's topic or DLQ has just been created or deleted. Retry the request.");
    }

    private DeadLetterScan scan(Jobs jobs, ScanCaller caller) {
        TopicRegistration topic = TopicId.parse(jobs.topicId())
                .flatMap(broker.cluster().image()::topic)
                .orElseThrow(QueueRedrives::topicMissing);
        DeadLetterSelection selection = DeadLetterSelection.of(
                new DlqSelection(jobs.chosen(), null, jobs.chosen().isEmpty(), true, null, null));
        return new DeadLetterScan(reads, ledger, dlqOf(jobs), selection, selection.compiled(), Long.MAX_VALUE, caller)
                .only(job -> job.isFrom(jobs.groupId(), topic));
    }
}
