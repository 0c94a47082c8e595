package io.millrace.coordinator.runtime;

import io.millrace.common.Clock;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.leadership.LeadershipCheck;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps this broker's coordinator shards in line with the metadata image: one shard for each partition of the internal
 * topic that it leads, distributed over worker verticles.
 *
 * <p>Receives images sequentially, after partition hosting has applied them. An image counts as applied once every
 * shard knows its leader epoch; a long log continues to load afterwards.
 */
public final class CoordinatorHosting<E> implements ImageListener {
    private final Vertx vertx;
    private final Clock clock;
    private final int nodeId;
    private final HostedPartitions partitions;
    private final LeadershipCheck leadershipCheck;
    private final CoordinatorKind<E> kind;
    private final CoordinatorDirectory<E> directory = new CoordinatorDirectory<>();
    private final List<Context> workers = new ArrayList<>();
    private Optional<CoordinatorHeap> heap = Optional.empty();

    public CoordinatorHosting(
            Vertx vertx,
            Clock clock,
            int nodeId,
            HostedPartitions partitions,
            LeadershipCheck leadershipCheck,
            CoordinatorKind<E> kind) {
        this.vertx = vertx;
        this.clock = clock;
        this.nodeId = nodeId;
        this.partitions = partitions;
        this.leadershipCheck = leadershipCheck;
        this.kind = kind;
    }

    /** Reserves heap for the shards that may fail over to this broker. Must be called before the first image. */
    public void reserveForFailover(CoordinatorHeap ofShards) {
        heap = Optional.of(ofShards);
    }

    /** Deploys the worker verticles. Must be called before the first image. */
    public Future<Void> start(int instances) {
        Future<Void> started = Future.succeededFuture();
        for (int i = 0; i < instances; i++) {
            String pool = "millrace-coordinators" + kind.topic() + "-" + i;
            started = started.compose(before -> deploy(pool));
        }
        return started;
    }

    private Future<Void> deploy(String pool) {
        CoordinatorVerticle verticle = new CoordinatorVerticle();
        DeploymentOptions options = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName(pool)
                .setWorkerPoolSize(1);
        return vertx.deployVerticle(verticle, options)
                .compose(id -> verticle.workerContext())
                .map(context -> {
                    workers.add(context);
                    return null;
                });
    }

    /** Stops every shard and fails all pending commands. */
    public Future<Void> stop() {
        return updateLeadership(Map.of());
    }

    public CoordinatorDirectory<E> directory() {
        return directory;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        Optional<TopicRegistration> topic = delta.current().topic(kind.topic());
        if (topic.equals(delta.previous().topic(kind.topic()))) {
            return Future.succeededFuture();
        }
        Map<Integer, Leadership> led = new HashMap<>();
        topic.ifPresent(registration -> {
            for (PartitionRegistration partition : registration.partitions()) {
                if (partition.leader() == nodeId) {
                    led.put(partition.partition(), new Leadership(registration.id(), partition.leaderEpoch()));
                    directory.findOrAdd(partition.partition(), this::newShard);
                }
            }
        });
        heap.ifPresent(ofShards ->
                ofShards.setFailoverFactor(topic.map(registration -> failoverFactor(registration, led.size()))
                        .orElse(1.0)));
        return updateLeadership(led);
    }

    /**
     * Capped at the replication factor: a broker that has just started leads few shards, and one of them may be large.
     */
    private double failoverFactor(TopicRegistration topic, int led) {
        long replicated = topic.partitions().stream()
                .filter(partition -> partition.replicas().contains(nodeId))
                .count();
        int replicationFactor = topic.partitions().stream()
                .mapToInt(partition -> partition.replicas().size())
                .max()
                .orElse(1);
        return Math.max(1, Math.min(replicationFactor, (double) replicated / Math.max(1, led)));
    }

    private CoordinatorShard<E> newShard(int partition) {
        return new CoordinatorShard<>(kind, partition, partitions, leadershipCheck, vertx, workerOf(partition), clock);
    }

    private Context workerOf(int partition) {
        return workers.get(partition % workers.size());
    }

    /** Passes each shard its leader epoch, or makes it resign. */
    private Future<Void> updateLeadership(Map<Integer, Leadership> led) {
        List<Future<Void>> told = new ArrayList<>();
        for (CoordinatorShard<E> shard : directory.all()) {
            int partition = shard.topicPartition().partition();
            Promise<Void> done = Promise.promise();
            workerOf(partition).runOnContext(ignored -> {
                Leadership term = led.get(partition);
                if (term == null) {
                    shard.resign();
                } else {
                    shard.becomeLeader(term);
                }
                done.complete();
            });
            told.add(done.future());
        }
        return Future.all(told).mapEmpty();
    }
}
