package io.millrace.feature.schedules.runtime;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.file.ScratchPages;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.schedules.delivery.DeliveryTotals;
import io.millrace.feature.schedules.delivery.RepeatRateLimiter;
import io.millrace.log.PartitionLog;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.retention.PartitionHold;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all schedule partitions of a broker on one thread, {@code millrace-schedules}, which may block on disk reads.
 * The public methods may be called from any thread.
 */
public final class Schedules implements PartitionHold.Factory {
    private static final Logger log = LoggerFactory.getLogger(Schedules.class);
    private static final String THREAD_NAME = "millrace-schedules";
    private static final String INDEX_FILE = "millrace.schedules";
    private static final int PAGE_LONGS = 1_024;

    /** Finds the replicas that were reopened without a change of the metadata, and notices clock changes. */
    private static final long CHECK_INTERVAL_MS = 1_000;

    private static final long CLOCK_TOLERANCE_MS = 10;
    private static final long STOP_TIMEOUT_MS = 5_000;

    private final BrokerContext broker;
    private final HostedPartitions hosted;
    private final ScratchPages pages;
    private final DeliveryTotals totals;
    private final TopicConfigs configs;
    private final Map<PartitionId, ScheduledPartition> partitions = new ConcurrentHashMap<>();

    /** Until a schedule partition has been opened, there is no timer and no work for a metadata change. */
    private volatile boolean isUsed;

    private volatile @Nullable ScheduleContext shared;
    private long seenVersion = -1;
    private long timerId = -1;
    private long lowestClockOffsetMs;
    private volatile boolean stopped;

    public Schedules(BrokerContext broker, ClusterView cluster, HostedPartitions hosted) {
        this.broker = broker;
        this.hosted = hosted;
        this.configs = new TopicConfigs(broker.config());
        this.totals = new DeliveryTotals(new RepeatRateLimiter(
                broker.clock(), () -> configs.ofBroker(cluster.image()).scheduleRepeatMaxBytesPerSecond()));
        this.lowestClockOffsetMs = clockOffsetMs();
        this.pages = new ScratchPages(broker.config().primaryLogDir().resolve(INDEX_FILE), PAGE_LONGS);
        broker.steps().releaseLast("the index of scheduled records", pages::close);
    }

    @Override
    public PartitionHold create(PartitionLog partition) {
        if (!partition.config().schedule().enabled()) {
            return ScheduleHold.NONE;
        }
        isUsed = true;
        refresh();
        return new ScheduleHold(partition);
    }

    /** Starts the thread, and registers its shutdown. Blocks. */
    public void start(BrokerServices services) {
        TimedWait.await("the schedule request handlers to start", DeliveryRpc.serve(services));
        // Keeps the thread until Vert.x closes, because responses and metadata images still arrive after the
        // undeployment.
        broker.vertx().createSharedWorkerExecutor(THREAD_NAME, 1);
        DeploymentOptions options = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName(THREAD_NAME)
                .setWorkerPoolSize(1);
        String id = TimedWait.await(
                "scheduled delivery to start", broker.vertx().deployVerticle(new Worker(services), options));
        broker.steps().doneAsync("scheduled delivery", () -> broker.vertx().undeploy(id));
    }

    /** Starts and stops partitions to match those that the broker hosts. */
    public void refresh() {
        ScheduleContext started = shared;
        if (started != null && isUsed && !stopped) {
            started.context().runOnContext(ignored -> reconcile(started));
        }
    }

    /** Returns the state of all local replicas. */
    public List<PartitionStatus> statuses() {
        return partitions.values().stream().map(ScheduledPartition::status).toList();
    }

    DeliveryTotals totals() {
        return totals;
    }

    long indexBytes() {
        return pages.sizeBytes();
    }

    /** Runs work on the thread, for a partition that this broker hosts. Completes on the caller's context. */
    <T> Future<Outcome<T>> call(PartitionId id, Function<ScheduledPartition, Future<Outcome<T>>> work) {
        Promise<Outcome<T>> result = ((ContextInternal) broker.vertx().getOrCreateContext()).promise();
        ScheduleContext started = Objects.requireNonNull(shared);
        started.context().runOnContext(ignored -> {
            reconcile(started);
            ScheduledPartition partition = partitions.get(id);
            if (partition == null) {
                result.complete(Outcome.refused(
                        Reason.NOT_LEADER,
                        "This broker no longer hosts partition " + id.partition() + ". Retry the request."));
            } else {
                Future.succeededFuture(partition).compose(work).onComplete(result);
            }
        });
        return result.future();
    }

    private void reconcile(ScheduleContext started) {
        if (stopped) {
            return;
        }
        if (timerId < 0) {
            timerId = broker.vertx().setTimer(CHECK_INTERVAL_MS, ignored -> {
                timerId = -1;
                followWallClock();
                reconcile(started);
            });
        }
        long version = hosted.version();
        if (version == seenVersion) {
            return;
        }
        seenVersion = version;
        partitions.values().removeIf(partition -> {
            boolean isGone = !hosted.contains(partition.hosted());
            if (isGone) {
                partition.close();
            }
            return isGone;
        });
        for (HostedPartition replica : hosted.all()) {
            PartitionId id =
                    new PartitionId(replica.topicId(), replica.topicPartition().partition());
            if (replica.log().config().schedule().enabled() && !partitions.containsKey(id)) {
                ScheduledPartition partition = new ScheduledPartition(started, replica);
                partitions.put(id, partition);
                partition.start();
            }
        }
    }

    /** The partitions' timers are monotonic, so they are late once the wall clock has been set forward. */
    private void followWallClock() {
        long offsetMs = clockOffsetMs();
        if (offsetMs - lowestClockOffsetMs > CLOCK_TOLERANCE_MS) {
            lowestClockOffsetMs = offsetMs;
            partitions.values().forEach(ScheduledPartition::wake);
        }
        lowestClockOffsetMs = Math.min(lowestClockOffsetMs, offsetMs);
    }

    private long clockOffsetMs() {
        return broker.clock().nowMs() - broker.clock().monotonicMs();
    }

    /** Provides the thread. */
    private final class Worker extends VerticleBase {
        private final BrokerServices services;

        Worker(BrokerServices services) {
            this.services = services;
        }

        @Override
        public Future<?> start() {
            shared = new ScheduleContext(context, broker.clock(), services, configs, pages, totals);
            refresh();
            return Future.succeededFuture();
        }

        /** Lets transactions finish, because their records would be aborted and delivered again. */
        @Override
        public Future<?> stop() {
            stopped = true;
            List<Future<?>> deliveries = partitions.values().stream()
                    .<Future<?>>map(ScheduledPartition::close)
                    .toList();
            partitions.clear();
            return Future.join(deliveries)
                    .timeout(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .otherwise(timeout -> {
                        log.info(
                                "Stopping with a scheduled delivery in flight. The partition's next leader completes or repeats it");
                        return null;
                    });
        }
    }
}
