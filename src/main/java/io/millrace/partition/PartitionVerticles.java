package io.millrace.partition;

import io.millrace.cluster.TierKey;
import io.millrace.common.Clock;
import io.millrace.common.Refusal;
import io.millrace.common.TopicId;
import io.millrace.config.BrokerConfig;
import io.millrace.metrics.FlushMeter;
import io.millrace.partition.flush.Flusher;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partition owners of this node: which there are, who owns what, and how to have more or fewer while the node runs.
 *
 * <p>Thread-safe because the owners are published as one immutable value, and changes to it happen one after the other on the
 * context that made this object.
 */
public final class PartitionVerticles {
    private static final Logger log = LoggerFactory.getLogger(PartitionVerticles.class);

    /** Threads that may wait for disks at once, over all owners; they sleep while the device works. */
    private static final int FLUSH_THREADS = 16;

    private static final int QUEUED_COMMANDS_MAX = 200_000;
    private static final long QUEUED_BYTES_MAX = 512L << 20;

    private final Function<String, Context> threads;
    private final ContextInternal control;
    private final BrokerConfig config;
    private final Clock clock;
    private final PartitionDirectory directory;
    private final ReplicaPorts ports;
    private final BlockingPool flushPool;
    private final HangWatch hangs;
    private final FlushMeter flushes = new FlushMeter();
    private final QueueBudget budget = new QueueBudget(QUEUED_COMMANDS_MAX, QUEUED_BYTES_MAX);
    private volatile Owners owners = new Owners(List.of(), 0);

    /** One for each owner. Confined to {@link #control}, once started. */
    private final List<Deployment> deployments = new ArrayList<>();

    /** End of the last change of owners; the next one starts behind it. Confined to {@link #control}. */
    private Future<Void> lastChange = Future.succeededFuture();

    /**
     * The owners in their order. Immutable.
     *
     * @param all those that run; an owner that gave its partitions away stays for another day, so that nobody who still holds on
     *     to it is left alone
     * @param active how many of them, from the first, partitions are spread over
     */
    private record Owners(List<PartitionOwner> all, int active) {}

    /** A verticle on the thread that was given for it, which Vert.x's own deployment cannot be told of. */
    private record Deployment(PartitionVerticle verticle, Context context) {}

    /** Owners on a node that has no others. */
    public PartitionVerticles(
            Vertx vertx,
            BrokerConfig config,
            Clock clock,
            PartitionDirectory directory,
            Function<String, Context> threads) {
        this(vertx, config, clock, directory, ReplicaPorts.alone(), threads);
    }

    /**
     * Owners on a node that may be one of several.
     *
     * @param threads a context on the thread of a name, which may wait for files
     */
    public PartitionVerticles(
            Vertx vertx,
            BrokerConfig config,
            Clock clock,
            PartitionDirectory directory,
            ReplicaPorts ports,
            Function<String, Context> threads) {
        this.threads = threads;
        this.control = (ContextInternal) vertx.getOrCreateContext();
        this.config = config;
        this.clock = clock;
        this.directory = directory;
        this.ports = ports;
        this.flushPool = new BlockingPool(vertx, "millrace-flush", FLUSH_THREADS);
        this.hangs = new HangWatch(vertx, this, directory, config.replicaLagTimeMaxMs());
    }

    /** Name of the thread of an owner, counted from 0. */
    public static String ownerThread(int number) {
        return "millrace-partitions-" + number;
    }

    /** Deploys the configured number of owners. */
    public Future<Void> start() {
        threads.apply("millrace-disk-watch").runOnContext(ignored -> hangs.start());
        return deployUpTo(config.partitionInstances()).onSuccess(deployed -> activate(config.partitionInstances()));
    }

    /** Has {@code listener} called twice a second as long as a disk hangs, on a thread that no disk holds up. */
    public void whileDiskHangs(Runnable listener) {
        hangs.whileHanging(listener);
    }

    /** Where work on logs that no owner has is watched. */
    FileWork hostingWork() {
        return hangs.hosting();
    }

    /** All owners, those without partitions too. */
    List<PartitionOwner> owners() {
        return owners.all();
    }

    /** Gives way to others in a partition that this node cannot open, if there are any. */
    void giveWay(TopicId topicId, int partition) {
        ports.withdrawals()
                .withdraw(topicId, partition)
                .onFailure(undecided -> log.warn(
                        "Partition {} of topic id {} cannot be opened here, and it is not known whether others lead it: {}",
                        partition,
                        topicId,
                        undecided.toString()));
    }

    /** The same for several partitions at once. */
    void giveWay(Set<TierKey> partitions) {
        ports.withdrawals()
                .withdrawAll(partitions)
                .onFailure(undecided -> log.warn(
                        "{} partitions cannot be written here, and it is not known whether others lead them: {}",
                        partitions.size(),
                        undecided.toString()));
    }

    /** The group commits of all owners. */
    public FlushMeter flushes() {
        return flushes;
    }

    /** Owners that partitions are spread over. */
    public int count() {
        return owners.active();
    }

    /** How many partitions each owner has, in the order of the owners. */
    public List<Integer> partitionsOfOwners() {
        return owners.all().stream()
                .limit(owners.active())
                .map(PartitionOwner::ownedCount)
                .toList();
    }

    /** How many of the hosted partitions would have another owner if there were so many owners. */
    public int movingAt(int count) {
        return (int) directory.all().stream()
                .filter(hosted -> {
                    int partition = hosted.topicPartition().partition();
                    return OwnerHash.slot(hosted.topicId(), partition, count)
                            != OwnerHash.slot(hosted.topicId(), partition, count());
                })
                .count();
    }

    /** Appends that wait for their owners. */
    public int queuedCommands() {
        return budget.commands();
    }

    /** Bytes of the appends that wait for their owners. */
    public long queuedBytes() {
        return budget.bytes();
    }

    /**
     * Spreads the partitions over so many owners. Commands queued meanwhile wait for the next owner and keep their order; no client
     * sees an error.
     *
     * @return completes when every partition that moves is served by its next owner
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
     * Lets the owners finish what is queued, each append answered or refused, and ends them. To be called once nobody sends commands
     * any more; then no owner changes or flushes a log when this completes.
     */
    public Future<Void> stop() {
        return onControl(() -> {
            hangs.stop();
            lastChange = lastChange
                    .transform(ended ->
                            Future.join(deployments.stream().map(this::undeploy).toList()))
                    .transform(ended -> flushPool.drain());
            return lastChange;
        });
    }

    /** See {@link ReplicaPorts#separation}. */
    public Supplier<Optional<Refusal>> separation() {
        return ports.separation();
    }

    /** Makes the owners look at what was queued with {@link HostedPartition#append}. */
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

    private Future<Void> deploy() {
        int number = owners.all().size();
        Deployment deployment = new Deployment(
                new PartitionVerticle(clock, new Flusher(flushPool, flushes), config, ports),
                threads.apply(ownerThread(number)));
        return run(deployment, PartitionVerticle::deploy)
                .onSuccess(deployed -> deployments.add(deployment))
                .compose(deployed -> deployment.verticle().owner())
                .map(owner -> {
                    PartitionOwner[] grown = Arrays.copyOf(owners.all().toArray(PartitionOwner[]::new), number + 1);
                    grown[number] = owner;
                    owners = new Owners(List.of(grown), owners.active());
                    return (Void) null;
                });
    }

    private Future<Void> undeploy(Deployment deployment) {
        return run(deployment, PartitionVerticle::undeploy);
    }

    /** Does something with a verticle on its thread; completes on {@link #control}. */
    private Future<Void> run(Deployment deployment, Step step) {
        Promise<Void> done = control.promise();
        deployment.context().runOnContext(ignored -> {
            try {
                step.take(deployment.verticle(), deployment.context())
                        .<Void>mapEmpty()
                        .onComplete(done);
            } catch (Exception failure) {
                done.fail(failure);
            }
        });
        return done.future();
    }

    /** Deploys or undeploys. */
    @FunctionalInterface
    private interface Step {
        Future<?> take(PartitionVerticle verticle, Context context) throws Exception;
    }

    /** One that is being opened at this moment may go to the owner it would have had before, which serves it as well. */
    private Future<Void> rebalance() {
        List<Future<Boolean>> moves = directory.all().stream()
                .filter(hosted -> hosted.owner()
                        != ownerOf(hosted.topicId(), hosted.topicPartition().partition()))
                .map(hosted -> hosted.moveTo(
                        control,
                        ownerOf(hosted.topicId(), hosted.topicPartition().partition())))
                .toList();
        log.info("{} partition instances now, {} partitions move", count(), moves.size());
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

    QueueBudget budget() {
        return budget;
    }
}
