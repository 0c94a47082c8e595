package io.millrace.partition.hosting;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.metrics.FlushMeter;
import io.millrace.common.text.Amounts;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.PartitionOwner;
import io.millrace.partition.PartitionVerticle;
import io.millrace.partition.ReplicaPorts;
import io.millrace.partition.dispatch.OwnerHash;
import io.millrace.partition.dispatch.QueueBudget;
import io.millrace.partition.flush.Flusher;
import io.millrace.partition.retention.ReaderHold;
import io.millrace.partition.waiting.BackgroundScheduler;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.partition.waiting.FileIoTracker;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pool of this broker's partition owners. It assigns partitions to owners and can be resized at runtime.
 *
 * <p>Thread-safe because the owners are published as one immutable value, and changes are serialized on the context
 * that created this object.
 */
public final class PartitionVerticles {
    private static final Logger log = LoggerFactory.getLogger(PartitionVerticles.class);

    /**
     * The number of threads, shared by all owners, that may block on disk I/O at once. They sleep while the device
     * works.
     */
    private static final int FLUSH_THREADS = 16;

    private static final int QUEUED_COMMANDS_MAX = 200_000;
    private static final long QUEUED_BYTES_MAX = 512L << 20;

    /**
     * Turns off Vert.x's blocked-thread check, which would log a stack trace every second while a disk is stalled.
     * {@link DiskStallWatchdog} reports a stall once, and acts on it.
     */
    private static final long BLOCKED_WARNING_DAYS = 365;

    private final Vertx vertx;
    private final Function<String, Context> threads;
    private final ContextInternal control;
    private final BrokerConfig config;
    private final Clock clock;
    private final long readerGraceMs;
    private final HostedPartitions hostedPartitions;
    private final ReplicaPorts ports;
    private final BlockingPool flushPool;
    private final BlockingPool writeback;
    private final DiskStallWatchdog stallWatchdog;
    private final FlushMeter flushes = new FlushMeter();
    private final QueueBudget budget = new QueueBudget(QUEUED_COMMANDS_MAX, QUEUED_BYTES_MAX);
    private volatile Owners owners = new Owners(List.of(), 0);

    /** One for each owner. Confined to {@link #control}. */
    private final List<Deployment> deployments = new ArrayList<>();

    /** Completes with the last change of owners; the next change is chained after it. Confined to {@link #control}. */
    private Future<Void> lastChange = Future.succeededFuture();

    /**
     * The owners in order. Immutable.
     *
     * @param all all running owners; one that has handed over its partitions keeps running, for reuse and for callers
     *     that still hold a reference
     * @param active how many of them, from the first, are assigned partitions
     */
    private record Owners(List<PartitionOwner> all, int active) {}

    /**
     * A deployed verticle.
     *
     * @param pool keeps the verticle's thread until Vert.x closes, because background I/O that ends after the
     *     undeployment still completes on it
     */
    private record Deployment(String id, WorkerExecutor pool) {}

    /** Creates the owners of a standalone broker. */
    public PartitionVerticles(
            Vertx vertx,
            BackgroundScheduler scheduler,
            BrokerConfig config,
            Clock clock,
            HostedPartitions hostedPartitions,
            Function<String, Context> threads) {
        this(vertx, scheduler, config, clock, hostedPartitions, ReplicaPorts.standalone(), threads);
    }

    /**
     * Creates the owners of a broker that may be part of a cluster.
     *
     * @param threads returns a context with its own event loop on the named thread. The stall watchdog needs one,
     *     because the timers of a verticle run on an event loop that may block on the stalled disk.
     */
    public PartitionVerticles(
            Vertx vertx,
            BackgroundScheduler scheduler,
            BrokerConfig config,
            Clock clock,
            HostedPartitions hostedPartitions,
            ReplicaPorts ports,
            Function<String, Context> threads) {
        this.vertx = vertx;
        this.threads = threads;
        this.control = (ContextInternal) vertx.getOrCreateContext();
        this.config = config;
        this.clock = clock;
        this.readerGraceMs = config.housekeeping().readerGraceMs();
        this.hostedPartitions = hostedPartitions;
        this.ports = ports;
        this.flushPool = new BlockingPool(vertx, "millrace-flush", FLUSH_THREADS);
        this.writeback = scheduler.lane("Segment writeback", FLUSH_THREADS);
        this.stallWatchdog = new DiskStallWatchdog(vertx, this, hostedPartitions, config.replicaLagTimeMaxMs());
    }

    /** Deploys the configured number of owners. */
    public Future<Void> start() {
        threads.apply("millrace-disk-watch").runOnContext(ignored -> stallWatchdog.start());
        int count = config.partitionInstances();
        return onControl(() -> deployUpTo(count).onSuccess(deployed -> activate(count)));
    }

    /**
     * Registers a listener that is called twice a second while a disk is stalled, on a thread that never blocks on disk
     * I/O.
     */
    public void onDiskStall(Runnable listener) {
        stallWatchdog.onStall(listener);
    }

    /** Returns the tracker for I/O on logs that have no owner. */
    FileIoTracker unownedIo() {
        return stallWatchdog.unownedIo();
    }

    /** Returns all owners, including those without partitions. */
    public List<PartitionOwner> owners() {
        return owners.all();
    }

    /** Yields a partition that this broker cannot open to its other replicas, if there are any. */
    void resignLeadership(TopicId topicId, int partition) {
        ports.withdrawals()
                .withdraw(topicId, partition)
                .onFailure(undecided -> log.warn(
                        "Partition {} of topic ID {} cannot be opened on this broker, and it is unknown whether its"
                                + " leadership has moved: {}",
                        partition,
                        topicId,
                        undecided.toString()));
    }

    /** Yields several partitions at once. */
    void resignLeadership(Set<PartitionId> partitions) {
        ports.withdrawals()
                .withdrawAll(partitions)
                .onFailure(undecided -> log.warn(
                        "{} partitions cannot be written on this broker, and it is unknown whether their leadership"
                                + " has moved: {}",
                        partitions.size(),
                        undecided.toString()));
    }

    /** Returns the longest time for which an owner is currently held up, possibly by a disk. */
    public long longestDelayMs() {
        return owners().stream().mapToLong(PartitionOwner::delayMs).max().orElse(0);
    }

    /** The group commits of all owners. */
    public FlushMeter flushes() {
        return flushes;
    }

    /** Returns the number of owners that are assigned partitions. */
    public int count() {
        return owners.active();
    }

    /** How many partitions each owner has, in the order of the owners. */
    public List<Integer> partitionsPerOwner() {
        return owners.all().stream()
                .limit(owners.active())
                .map(PartitionOwner::ownedCount)
                .toList();
    }

    /** Returns how many hosted partitions would change owner if there were {@code count} owners. */
    public int partitionsMovedAt(int count) {
        return (int) hostedPartitions.all().stream()
                .filter(hosted -> {
                    int partition = hosted.topicPartition().partition();
                    return OwnerHash.slot(hosted.topicId(), partition, count)
                            != OwnerHash.slot(hosted.topicId(), partition, count());
                })
                .count();
    }

    /** Returns the number of appends queued for their owners. */
    public int queuedCommands() {
        return budget.commands();
    }

    /** Returns the size of the appends queued for their owners. */
    public long queuedBytes() {
        return budget.bytes();
    }

    /**
     * Redistributes the partitions over {@code count} owners. Commands queued in the meantime wait for the new owner
     * and keep their order, so clients see no errors.
     *
     * @return completes when every moved partition is served by its new owner
     */
    public Future<Void> resize(int count) {
        return onControl(() -> {
            lastChange = lastChange.transform(before -> count == count()
                    ? Future.succeededFuture()
                    : deployUpTo(count).compose(deployed -> {
                        activate(count);
                        return rebalance();
                    }));
            return lastChange;
        });
    }

    /**
     * Stops the owners after each queued append has completed or failed. Call only once no more commands are sent.
     * After this completes, no owner modifies or flushes a log.
     */
    public Future<Void> stop() {
        return onControl(() -> {
            stallWatchdog.stop();
            lastChange = lastChange
                    .transform(ended ->
                            Future.join(deployments.stream().map(this::undeploy).toList()))
                    .transform(ended ->
                            Future.join(flushPool.drain(), writeback.drain()).mapEmpty());
            return lastChange;
        });
    }

    /** See {@link ReplicaPorts#isolationError}. */
    public Supplier<Optional<OperationError>> isolationError() {
        return ports.isolationError();
    }

    /** Wakes the owners to process what was queued with {@link HostedPartition#append}. */
    public void wakeOwners() {
        List<PartitionOwner> current = owners.all();
        for (int i = 0; i < current.size(); i++) {
            current.get(i).wake();
        }
    }

    private Future<Void> deployUpTo(int count) {
        Future<Void> deployed = Future.succeededFuture();
        for (int number = owners.all().size(); number < count; number++) {
            deployed = deployed.compose(ignored -> deploy());
        }
        return deployed;
    }

    private void activate(int count) {
        owners = new Owners(owners.all(), count);
    }

    /** Deploys a worker verticle on its own pool of one thread. Brokers that share a Vert.x do not share pools. */
    private Future<Void> deploy() {
        int number = owners.all().size();
        String poolName = "millrace-partitions-" + config.nodeId() + "-" + number;
        WorkerExecutor pool = vertx.createSharedWorkerExecutor(poolName, 1, BLOCKED_WARNING_DAYS, TimeUnit.DAYS);
        PartitionVerticle verticle =
                new PartitionVerticle(clock, new Flusher(flushPool, writeback, flushes), config, ports);
        DeploymentOptions options =
                new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER).setWorkerPoolName(poolName);
        return vertx.deployVerticle(verticle, options)
                .compose(id -> {
                    deployments.add(new Deployment(id, pool));
                    return verticle.owner();
                })
                .map(owner -> {
                    PartitionOwner[] grown = Arrays.copyOf(owners.all().toArray(PartitionOwner[]::new), number + 1);
                    grown[number] = owner;
                    owners = new Owners(List.of(grown), owners.active());
                    return (Void) null;
                });
    }

    private Future<Void> undeploy(Deployment deployment) {
        return vertx.undeploy(deployment.id());
    }

    /** A partition that is being opened concurrently may go to its previous owner, which can serve it equally well. */
    private Future<Void> rebalance() {
        List<Future<Boolean>> moves = hostedPartitions.all().stream()
                .filter(hosted -> hosted.owner()
                        != ownerOf(hosted.topicId(), hosted.topicPartition().partition()))
                .map(hosted -> hosted.moveTo(
                        control,
                        ownerOf(hosted.topicId(), hosted.topicPartition().partition())))
                .toList();
        log.info(
                "Resized to {}, moving {}",
                Amounts.count(count(), "partition thread"),
                Amounts.count(moves.size(), "partition"));
        return Future.join(moves).mapEmpty();
    }

    private Future<Void> onControl(Supplier<Future<Void>> change) {
        return Future.future(
                promise -> control.runOnContext(ignored -> change.get().onComplete(promise)));
    }

    PartitionOwner ownerOf(TopicId topicId, int partition) {
        Owners current = owners;
        return current.all().get(OwnerHash.slot(topicId, partition, current.active()));
    }

    ReaderHold newReaderHold() {
        return new ReaderHold(readerGraceMs, clock);
    }

    QueueBudget budget() {
        return budget;
    }
}
