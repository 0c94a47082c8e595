package io.millrace.partition;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.metrics.FlushMeter;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.dispatch.QueueBudget;
import io.millrace.partition.flush.Flusher;
import io.millrace.partition.retention.ReaderHold;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.Await;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How an owner's work ends: nothing is acknowledged that is not on disk, and nothing touches a file afterwards. */
class PartitionOwnerTest {
    private final long deadlineNanos = SystemClock.INSTANCE.nowNanos() + Await.PATIENCE.toNanos();
    private final GatedDisk disk = new GatedDisk();
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    /** Of one thread, so that what runs in it next runs after a force has ended. */
    private final BlockingPool pool = new BlockingPool(vertx, "test-flush", 1);

    private final PartitionOwner owner = new PartitionOwner(
            vertx,
            context,
            SystemClock.INSTANCE,
            new Flusher(pool, pool, new FlushMeter()),
            ReplicaPorts.standalone(),
            30_000);
    private LogManager logs;
    private PartitionLog log;
    private HostedPartition hosted;

    @BeforeEach
    void open(@TempDir Path dir) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", dir.toString());
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE, disk);
        log = logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults());
        hosted = new HostedPartition(
                log,
                new QueueBudget(10, 1 << 20),
                owner,
                new PartitionLeadership(1, new PartitionRegistration(0, 1, 0, 0, List.of(1), List.of(1))),
                List.of(),
                new ReaderHold(0, SystemClock.INSTANCE));
    }

    @AfterEach
    void close() throws IOException {
        disk.letForcesThrough();
        await(vertx.close());
        logs.close();
    }

    @Test
    void refusesWhatAFlushCouldNotForceBecauseItsPoolIsGone() {
        await(pool.drain());

        AppendOutcome outcome = await(append());

        assertThat(outcome).isInstanceOf(AppendOutcome.Rejected.class);
        assertThat(log.flushedEnd().offset()).isZero();
    }

    @Test
    void acknowledgesWhatWasQueuedBeforeItStops() {
        disk.holdForces();
        Future<AppendOutcome> beingForced = append();
        disk.awaitHeldForce();
        Future<AppendOutcome> queued = append();

        Future<Void> stopped = Future.future(
                promise -> context.runOnContext(ignored -> owner.stop().onComplete(promise)));
        disk.letForcesThrough();

        await(stopped);
        assertThat(await(beingForced)).isInstanceOf(AppendOutcome.Appended.class);
        assertThat(await(queued)).isInstanceOf(AppendOutcome.Appended.class);
        assertThat(log.flushedEnd().offset()).isEqualTo(2);
    }

    @Test
    void acknowledgesWhatIsOnDiskWhenItStops() {
        disk.holdForces();
        Future<AppendOutcome> forced = append();
        disk.awaitHeldForce();

        await(Future.<Void>future(promise -> context.runOnContext(ignored -> {
            disk.letForcesThrough();
            Future<Boolean> behindIt = pool.run(() -> true);
            Await.until("the end of the force", behindIt::isComplete); // The owner hears of it after this task.
            owner.stop().onComplete(promise);
        })));

        assertThat(await(forced)).isInstanceOf(AppendOutcome.Appended.class);
    }

    @Test
    void touchesNoFileOnceItHasStopped() {
        await(Future.<Void>future(
                promise -> context.runOnContext(ignored -> owner.stop().onComplete(promise))));

        append();
        await(Future.<Void>future(promise -> context.runOnContext(ignored -> promise.complete())));

        assertThat(log.logEnd().offset()).isZero();
    }

    @Test
    void answersWhenTheMemoryIsUsedUp() {
        OwnerCall<Boolean> greedy = new OwnerCall<>(context, 0, writer -> {
            throw new OutOfMemoryError("as of a batch that unfolds to more than the heap");
        });
        hosted.inbox().enqueue(greedy);
        owner.wake();

        AppendOutcome next = await(append());

        assertThat(greedy.future().failed()).isTrue();
        assertThat(next).isInstanceOf(AppendOutcome.Rejected.class);
    }

    @Test
    void letsItsPartitionsForgetIdleProducers() throws IOException {
        long longAgoMs =
                SystemClock.INSTANCE.nowMs() - 2L * BrokerConfig.defaults().producerIdExpirationMs();
        ByteBuffer old = RecordBatchBuilder.uncompressed()
                .producer(7, (short) 0, 0)
                .append(longAgoMs, null, ByteBuffer.allocate(1))
                .build();
        await(append(ByteBuffer.allocateDirect(old.remaining()).put(old).flip()));
        assertThat(log.producers().hasProducer(7)).isTrue();

        await(Future.<Void>future(promise -> context.runOnContext(ignored -> {
            owner.expireProducers();
            promise.complete();
        })));

        assertThat(log.producers().hasProducer(7)).isFalse();
    }

    private Future<AppendOutcome> append() {
        return append(HostedNode.batch(100));
    }

    private Future<AppendOutcome> append(ByteBuffer records) {
        AppendBatch batch = new AppendBatch(context, 1, (short) -1, deadlineNanos);
        hosted.append(batch, 0, records);
        owner.wake();
        return batch.outcomes().map(outcomes -> outcomes.get(0));
    }
}
