package io.millrace.partition;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.partition.flush.Flusher;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;

/**
 * Provides a {@link PartitionOwner} with its context and timers. Deployed once per owner as a worker verticle with its own thread, so that
 * an owner never waits for another owner's disk I/O.
 */
public final class PartitionVerticle extends VerticleBase {
    /** How often to check for time-based flushes. This is the granularity of flush.ms. */
    private static final long FLUSH_CHECK_MS = 200;

    static final long REPLICA_CHECK_MS = 500;

    private final Clock clock;
    private final Flusher flusher;
    private final BrokerConfig config;
    private final ReplicaPorts ports;
    private final Promise<PartitionOwner> owner = Promise.promise();
    private boolean stopped;

    public PartitionVerticle(Clock clock, Flusher flusher, BrokerConfig config, ReplicaPorts ports) {
        this.clock = clock;
        this.flusher = flusher;
        this.config = config;
        this.ports = ports;
    }

    /** The owner, once this verticle has started. */
    public Future<PartitionOwner> owner() {
        return owner.future();
    }

    @Override
    public Future<?> start() {
        PartitionOwner started =
                new PartitionOwner(vertx, context, clock, flusher, ports, config.replicaLagTimeMaxMs());
        every(FLUSH_CHECK_MS, started::flushByTime);
        every(REPLICA_CHECK_MS, started::onReplicaTick);
        every(config.housekeeping().retentionCheckIntervalMs(), started::applyRetention);
        every(config.housekeeping().producerCheckIntervalMs(), started::expireProducers);
        owner.complete(started);
        return Future.succeededFuture();
    }

    /**
     * A periodic timer would keep queueing tasks while the worker is blocked. Vert.x cancels the pending timer when it
     * undeploys this verticle.
     */
    private void every(long ms, Runnable work) {
        vertx.setTimer(ms, ignored -> {
            if (!stopped) {
                every(ms, work);
                work.run();
            }
        });
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        return owner.future().compose(PartitionOwner::stop);
    }
}
