package io.millrace.feature.queues.http.dlq;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.filter.RecordFilter;
import io.millrace.http.AsyncLoop;
import io.millrace.http.ProblemCode;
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
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
    private final Map<TopicId, RedriveTask> running = new HashMap<>();

    RedriveTasks(
            Vertx vertx,
            LongSupplier clock,
            int nodeId,
            ClusterView cluster,
            CoordinatorLookup coordinators,
            RedriveTaskStore taskStore,
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            Redrive redrive) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.clock = clock;
        this.nodeId = nodeId;
        this.cluster = cluster;
        this.coordinators = coordinators;
        this.taskStore = taskStore;
        this.reads = reads;
        this.ledger = ledger;
        this.redrive = redrive;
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
        if (!isHere()) {
            running.clear(); // A running task notices this before its next chunk.
            return;
        }
        taskStore
                .all()
                .onSuccess(tasks -> tasks.forEach((topic, task) -> {
                    if (task.isRunning() && !running.containsKey(topic.id())) {
                        log.info(
                                "Resuming the redrive of {} on this broker after {} records",
                                topic.name(),
                                task.redriven());
                        run(topic, task);
                    }
                }));
    }

    /** Returns a topic's latest redrive task, running or not. */
    Future<Optional<RedriveTask>> latest(TopicRegistration topic) {
        RedriveTask here = running.get(topic.id());
        return here != null
                ? Future.succeededFuture(Optional.of(here))
                : taskStore.all().map(tasks -> Optional.ofNullable(tasks.get(topic)));
    }

    Future<RedriveTask> begin(TopicRegistration topic, RedriveTask task) {
        if (running.containsKey(topic.id())) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "A redrive of " + topic.name()
                            + " is already in progress. Wait for it to finish, or cancel it with DELETE.");
        }
        running.put(topic.id(), task);
        return taskStore
                .write(topic, task)
                .onFailure(unknown -> running.remove(topic.id()))
                .map(kept -> {
                    run(topic, task);
                    return task;
                });
    }

    Future<Optional<RedriveTask>> cancel(TopicRegistration topic) {
        RedriveTask task = running.remove(topic.id());
        if (task == null) {
            return latest(topic);
        }
        RedriveTask cancelled = task.end("cancelled", "", clock.getAsLong());
        return taskStore.write(topic, cancelled).map(kept -> Optional.of(cancelled));
    }

    private void run(TopicRegistration topic, RedriveTask task) {
        running.put(topic.id(), task);
        DeadLetterSelection choice = task.selection();
        vertx.executeBlocking(choice::compiled)
                .compose(filter -> walk(topic, task, choice, filter))
                .onComplete(done -> end(topic, "done", ""), broken -> {
                    log.warn("The redrive of {} failed", topic.name(), broken);
                    end(topic, "failed", String.valueOf(broken.getMessage()));
                });
    }

    private Future<Void> walk(
            TopicRegistration topic, RedriveTask task, DeadLetterSelection choice, RecordFilter filter) {
        return new DeadLetterScan(reads, ledger, topic, choice, filter, task.beganMs(), ScanCaller.withoutDeadline())
                .run(found -> inParts(topic, found))
                .mapEmpty();
    }

    private Future<Boolean> inParts(TopicRegistration topic, DeadLetterScan.Page found) {
        int[] next = {0};
        return AsyncLoop.whileTrue(() -> running.containsKey(topic.id())
                                && isHere()
                                && next[0] < found.deadLetters().size()
                        ? part(topic, found, next[0]).map(to -> {
                            next[0] = to;
                            return true;
                        })
                        : Future.succeededFuture(false))
                .map(over -> next[0] >= found.deadLetters().size());
    }

    /** Redrives one chunk at the task's rate, and returns where the next one starts. */
    private Future<Integer> part(TopicRegistration topic, DeadLetterScan.Page found, int from) {
        RedriveTask task = Objects.requireNonNull(running.get(topic.id()));
        int most = Math.min(MAX_CHUNK_RECORDS, Math.max(1, task.ratePerSecond() / 2));
        int to = Math.min(found.deadLetters().size(), from + most);
        List<DeadLetterRecord> part = found.deadLetters().subList(from, to);
        long pauseMs = Math.max(1, part.size() * 1_000L / task.ratePerSecond());
        Future<Void> paced = vertx.timer(pauseMs, TimeUnit.MILLISECONDS).mapEmpty();
        return redriveAndResolve(topic, found, part, task.to())
                .compose(tally -> {
                    RedriveTask now = running.get(topic.id());
                    if (now == null) {
                        return Future.succeededFuture();
                    }
                    String trouble =
                            tally.failures().isEmpty() ? "" : tally.failures().get(0);
                    RedriveTask next = now.progress(
                            tally.redriven().size(),
                            part.size() - tally.redriven().size(),
                            trouble);
                    running.put(topic.id(), next);
                    return taskStore.write(topic, next);
                })
                .compose(kept -> paced)
                .map(later -> to);
    }

    /** Redrives records of one partition, and only then marks the successful ones as resolved. */
    Future<Redrive.Result> redriveAndResolve(
            TopicRegistration topic, DeadLetterScan.Page found, List<DeadLetterRecord> letters, RedriveDestination to) {
        return redrive.redrive(letters, to).compose(tally -> {
            List<Long> offsets =
                    tally.redriven().stream().map(DeadLetterRecord::offset).toList();
            return offsets.isEmpty()
                    ? Future.succeededFuture(tally)
                    : ledger.resolve(topic, found.partition(), found.withGaps(offsets), found.logStart(), true)
                            .map(tally);
        });
    }

    private void end(TopicRegistration topic, String how, String why) {
        RedriveTask task = running.remove(topic.id());
        if (task != null && isHere() && cluster.image().topic(topic.id()).isPresent()) {
            taskStore
                    .write(topic, task.end(how, why, clock.getAsLong()))
                    .onFailure(unknown ->
                            log.warn("Failed to store the final state of the redrive of {}", topic.name(), unknown));
        }
    }
}
