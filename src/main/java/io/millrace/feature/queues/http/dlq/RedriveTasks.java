package io.millrace.feature.queues.http.dlq;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.feature.queues.http.dlq.ResolvedDeadLetters.Mark;
import io.millrace.http.AsyncLoop;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the redrive tasks of all DLQ topics while this broker coordinates {@link RedriveTaskStore#GROUP}. A new coordinator
 * resumes them. Owned by one context.
 */
final class RedriveTasks {
    private static final Logger log = LoggerFactory.getLogger(RedriveTasks.class);
    private static final long CHECK_INTERVAL_MS = 2_000;
    private static final int MAX_CHUNK_RECORDS = 500;
    /** Enough for a partition to change its leader. */
    private static final int LEADER_ATTEMPTS = 5;

    private static final long LEADER_BACKOFF_MS = 1_000;
    private static final int LOAD_ATTEMPTS = 50;
    private static final long LOAD_BACKOFF_MS = 100;

    private final Vertx vertx;
    private final Context context;
    /** Wall-clock time. */
    private final LongSupplier clock;

    private final int nodeId;
    private final ClusterView cluster;
    private final CoordinatorLookup coordinators;
    private final RedriveTaskStore taskStore;
    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final Redrive redrive;
    private final FailedCounts counts;
    private final FailedRecount recount;
    private final PendingRedrives pending;
    private final Map<TopicId, Run> running = new HashMap<>();
    /** The last work that resolves records of each DLQ partition, until it ends. */
    private final Map<PartitionId, Future<?>> resolving = new HashMap<>();
    /** Count the writes of final states. Until such a write completes, the store still has the task as running. */
    private long endsStarted;

    private long endsFinished;

    RedriveTasks(
            DeadLetterRoutes.Dependencies ports,
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            FailedCounts counts,
            FailedRecount recount,
            PendingRedrives pending) {
        this.vertx = ports.vertx();
        this.context = vertx.getOrCreateContext();
        this.clock = ports.clock()::nowMs;
        this.nodeId = ports.forwarded().nodeId();
        this.cluster = ports.cluster();
        this.coordinators = ports.coordinators();
        this.taskStore = new RedriveTaskStore(ports.groups(), cluster);
        this.reads = reads;
        this.ledger = ledger;
        this.redrive = new Redrive(ports, reads);
        this.counts = counts;
        this.recount = recount;
        this.pending = pending;
    }

    /** Starts checking periodically for tasks that another broker left unfinished. */
    void start() {
        context.runOnContext(ignored -> vertx.setPeriodic(CHECK_INTERVAL_MS, due -> resumeUnfinished()));
    }

    /** Runs work on the single context that resolves DLQ records. */
    <T> Future<T> onOwner(Supplier<Future<T>> work) {
        Promise<T> done = Promise.promise();
        context.runOnContext(
                ignored -> Future.succeededFuture().compose(begin -> work.get()).onComplete(done));
        return done.future();
    }

    private boolean isHere() {
        return coordinators.ofKnownGroup(RedriveTaskStore.GROUP) instanceof Outcome.Done<?> done
                && done.value() instanceof BrokerRegistration broker
                && broker.nodeId() == nodeId;
    }

    private void resumeUnfinished() {
        pending.check(isHere());
        if (!isHere()) {
            running.clear(); // A running task notices this before its next chunk.
            return;
        }
        long endsBeforeRead = endsFinished;
        taskStore.all().onSuccess(stored -> {
            // Otherwise the next check tries again.
            if (stored instanceof Outcome.Done<Map<TopicRegistration, RedriveTask>> tasks
                    && endsStarted == endsBeforeRead) {
                tasks.value().forEach(this::resume);
            }
        });
    }

    private void resume(TopicRegistration topic, RedriveTask task) {
        if (task.isRunning() && !running.containsKey(topic.id())) {
            log.info("Resuming the redrive of {} on this broker after {} records", topic.name(), task.redriven());
            Run run = new Run(topic, task);
            running.put(topic.id(), run);
            execute(run);
        }
    }

    /** Returns a topic's latest redrive task, running or not. */
    Future<Optional<RedriveTask>> latest(TopicRegistration topic) {
        Run run = running.get(topic.id());
        return run != null
                ? Future.succeededFuture(Optional.of(run.task.progress(0, 0, run.retryReason)))
                : stored(topic, LOAD_ATTEMPTS);
    }

    /** Waits for a coordinator that is still loading, because it may have a task that is about to be resumed. */
    private Future<Optional<RedriveTask>> stored(TopicRegistration topic, int attempts) {
        return taskStore
                .all()
                .compose(tasks -> tasks instanceof Outcome.Refused<?> && attempts > 1
                        ? vertx.timer(LOAD_BACKOFF_MS, TimeUnit.MILLISECONDS)
                                .compose(due -> stored(topic, attempts - 1))
                        : Future.succeededFuture(
                                Optional.ofNullable(Problems.valueOf(tasks).get(topic))));
    }

    Future<RedriveTask> begin(TopicRegistration topic, RedriveTask task) {
        Run run = new Run(topic, task);
        if (running.putIfAbsent(topic.id(), run) != null) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "A redrive of " + topic.name()
                            + " is already in progress. Wait for it to finish, or cancel it with DELETE.");
        }
        return taskStore
                .write(topic, task)
                .onFailure(failure -> running.remove(topic.id(), run))
                .map(stored -> {
                    execute(run);
                    return task;
                });
    }

    /** Also cancels a stored task that this broker has not resumed yet. */
    Future<Optional<RedriveTask>> cancel(TopicRegistration topic) {
        return latest(topic).compose(found -> {
            Run run = running.remove(topic.id());
            Optional<RedriveTask> task = run == null ? found : Optional.of(run.task);
            if (task.isEmpty() || !task.get().isRunning()) {
                return Future.succeededFuture(task);
            }
            RedriveTask cancelled = task.get().end("cancelled", "", clock.getAsLong());
            return storeEnd(topic, cancelled).map(stored -> Optional.of(cancelled));
        });
    }

    private boolean isActive(Run run) {
        return run.equals(running.get(run.topic.id())) && isHere();
    }

    private void execute(Run run) {
        DeadLetterSelection selection = run.task.selection();
        vertx.executeBlocking(selection::compiled)
                .map(filter -> new DeadLetterScan(
                        reads, ledger, run.topic, selection, filter, run.task.beganMs(), ScanCaller.withoutDeadline()))
                .compose(scan -> AsyncLoop.whileTrue(() -> scanOrWait(run, scan)))
                .onComplete(done -> end(run, "done", ""), failure -> {
                    log.warn("The redrive of {} failed", run.topic.name(), failure);
                    end(run, "failed", String.valueOf(failure.getMessage()));
                });
    }

    /**
     * Returns whether the scan must be continued. Only reads are retried: repeating a chunk whose records could not be
     * marked as resolved would write copies without end.
     */
    private Future<Boolean> scanOrWait(Run run, DeadLetterScan scan) {
        run.retryReason = "";
        return scan.run(page -> redrivePage(run, page)).map(false).recover(failure -> {
            if (run.writing || !RedriveFailures.isRetriable(failure)) {
                return Future.failedFuture(failure);
            }
            run.retryReason = "Retrying: " + failure.getMessage();
            scan.reloadBounds();
            return vertx.timer(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS).map(due -> isActive(run));
        });
    }

    private Future<Boolean> redrivePage(Run run, DeadLetterScan.Page page) {
        run.writing = true;
        int[] next = {0};
        return AsyncLoop.whileTrue(() ->
                        isActive(run) && next[0] < page.deadLetters().size()
                                ? redriveChunk(run, page, next[0]).map(to -> {
                                    next[0] = to;
                                    return true;
                                })
                                : Future.succeededFuture(false))
                .map(ended -> {
                    run.writing = false;
                    return next[0] >= page.deadLetters().size();
                });
    }

    /** Redrives one chunk at the task's rate, and returns where the next one starts. */
    private Future<Integer> redriveChunk(Run run, DeadLetterScan.Page page, int from) {
        int rate = run.task.ratePerSecond();
        int to = Math.min(page.deadLetters().size(), from + Math.min(MAX_CHUNK_RECORDS, Math.max(1, rate / 2)));
        List<DeadLetterRecord> chunk = page.deadLetters().subList(from, to);
        long pauseMs = Math.max(1, chunk.size() * 1_000L / rate);
        Future<Void> paced = vertx.timer(pauseMs, TimeUnit.MILLISECONDS).mapEmpty();
        return withOpen(
                        run.topic,
                        page.partition(),
                        chunk,
                        open -> route(open, run.task.to())
                                .compose(routes -> redriveAndResolve(run.topic, page, routes, run.task.to()))
                                .map(result -> {
                                    int redriven = result.redriven().size();
                                    String error = result.failures().messages().stream()
                                            .findFirst()
                                            .orElse("");
                                    run.task = run.task.progress(redriven, open.size() - redriven, error);
                                    return run.task;
                                }))
                .compose(task -> isActive(run) ? taskStore.write(run.topic, task) : Future.succeededFuture())
                .compose(stored -> paced)
                .map(to);
    }

    /**
     * Runs work that resolves records, with those that are still open. It waits for earlier work on the partition, because two
     * requests would otherwise both redrive a record.
     */
    <T> Future<T> withOpen(
            TopicRegistration topic,
            int partition,
            List<DeadLetterRecord> letters,
            Function<List<DeadLetterRecord>, Future<T>> work) {
        PartitionId id = new PartitionId(topic.id(), partition);
        Future<T> result = resolving
                .getOrDefault(id, Future.succeededFuture())
                .transform(earlier -> ledger.load(topic, partition))
                .compose(marks -> work.apply(letters.stream()
                        .filter(letter -> marks.isOpen(letter.offset()))
                        .toList()));
        resolving.put(id, result);
        return result.andThen(done -> resolving.remove(id, result));
    }

    /** See {@link Redrive#route}. */
    Future<Redrive.Routes> route(List<DeadLetterRecord> letters, RedriveDestination to) {
        return redrive.route(letters, to);
    }

    /**
     * Redrives records of one partition within {@link #withOpen}, and only then marks the successful ones as resolved. Those for a group are also marked
     * beforehand, so that its leader finds their content as soon as it can lose the original.
     */
    Future<Redrive.Result> redriveAndResolve(
            TopicRegistration topic, DeadLetterScan.Page found, Redrive.Routes routes, RedriveDestination to) {
        return awaitLeaders(routes.copies(), LEADER_ATTEMPTS)
                .compose(available -> routes.inPlace().isEmpty()
                        ? Future.<ResolvedDeadLetters>succeededFuture()
                        : mark(topic, found, Map.of(Mark.STARTED, offsetsOf(routes.inPlace()))))
                .compose(marked -> recount.excluding(
                        topic,
                        () -> redrive.redrive(routes, to)
                                .compose(result ->
                                        markRedriven(topic, found, result).map(result))))
                .andThen(done -> pending.watch(topic));
    }

    private Future<?> markRedriven(TopicRegistration topic, DeadLetterScan.Page found, Redrive.Result result) {
        if (result.redriven().isEmpty()) {
            return Future.succeededFuture();
        }
        List<Long> others = found.withGaps(offsetsOf(result.copied()));
        Mark mark = result.copied().isEmpty() ? Mark.RELEASED : Mark.COPIED_UNCONFIRMED;
        return mark(topic, found, Map.of(Mark.PENDING, offsetsOf(result.inPlace()), mark, others))
                .compose(before -> result.copied().isEmpty()
                        ? Future.succeededFuture()
                        : dismiss(topic, found, result.copied(), before, Mark.RELEASED));
    }

    /** Marks the open records of a page as resolved, and returns their number. */
    Future<Integer> discard(TopicRegistration topic, DeadLetterScan.Page found) {
        return withOpen(
                        topic,
                        found.partition(),
                        found.deadLetters(),
                        open -> awaitLeaders(open, LEADER_ATTEMPTS)
                                .compose(available -> recount.excluding(
                                        topic,
                                        () -> mark(
                                                        topic,
                                                        found,
                                                        Map.of(
                                                                Mark.DISCARDED_UNCONFIRMED,
                                                                found.withGaps(offsetsOf(open))))
                                                .compose(
                                                        before -> dismiss(topic, found, open, before, Mark.DISCARDED))))
                                .map(open.size()))
                .andThen(done -> pending.watch(topic));
    }

    /** Gives records their final mark once their queues no longer count them. {@link FailedRecount} settles the others. */
    private Future<?> dismiss(
            TopicRegistration topic,
            DeadLetterScan.Page found,
            List<DeadLetterRecord> letters,
            ResolvedDeadLetters before,
            Mark last) {
        List<Long> own = found.withGaps(offsetsOf(letters)).stream()
                .filter(before::isOpen)
                .toList();
        return counts.dismiss(letters, before)
                .compose(confirmed -> confirmed ? mark(topic, found, Map.of(last, own)) : Future.succeededFuture());
    }

    private Future<ResolvedDeadLetters> mark(
            TopicRegistration topic, DeadLetterScan.Page found, Map<Mark, List<Long>> offsets) {
        return ledger.mark(topic, found.partition(), offsets, found.logStart());
    }

    private Future<Void> awaitLeaders(List<DeadLetterRecord> letters, int attempts) {
        return counts.requireLeaders(letters)
                .<Void>mapEmpty()
                .recover(failure -> attempts > 1
                        ? vertx.timer(LEADER_BACKOFF_MS, TimeUnit.MILLISECONDS)
                                .compose(due -> awaitLeaders(letters, attempts - 1))
                        : Future.failedFuture(failure));
    }

    private static List<Long> offsetsOf(List<DeadLetterRecord> letters) {
        return letters.stream().map(DeadLetterRecord::offset).toList();
    }

    private void end(Run run, String state, String message) {
        TopicRegistration topic = run.topic;
        if (running.remove(topic.id(), run)
                && isHere()
                && cluster.image().topic(topic.id()).isPresent()) {
            storeEnd(topic, run.task.end(state, message, clock.getAsLong()))
                    .onFailure(failure ->
                            log.warn("Failed to store the final state of the redrive of {}", topic.name(), failure));
        }
    }

    private Future<Void> storeEnd(TopicRegistration topic, RedriveTask ended) {
        endsStarted++;
        return taskStore.write(topic, ended).onComplete(result -> endsFinished++);
    }

    /**
     * One execution of a task. It is compared by identity, so that a cancelled execution does not continue when the next
     * task of its topic begins.
     */
    private static final class Run {
        final TopicRegistration topic;
        RedriveTask task;
        /** Whether records are being redriven, rather than read. */
        boolean writing;

        String retryReason = "";

        Run(TopicRegistration topic, RedriveTask task) {
            this.topic = topic;
            this.task = task;
        }
    }
}
