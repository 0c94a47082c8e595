package io.millrace.partition;

import static io.millrace.partition.SteppedOwner.TIMEOUT_MS;
import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.AppendOutcome;
import io.millrace.log.directory.LogManager;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.testkit.Await;
import io.millrace.testkit.GatedDisk;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new leader keeps the order of a producer whose earlier batches went to the previous leader, and the old one loses no record. */
class LeaderHandoverTest {
    private static final List<Integer> BOTH = List.of(1, 2);
    private static final List<Integer> SOLE = List.of(1);
    private static final String WRITTEN = "written";
    private static final String RETRY = Reason.NOT_ENOUGH_REPLICAS.name();

    private final SteppedOwner stepped = new SteppedOwner();
    private final LogManager logs;

    LeaderHandoverTest(@TempDir Path dir) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", dir.toString());
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), stepped.clock, new GatedDisk());
    }

    @AfterEach
    void close() throws IOException {
        stepped.close();
        logs.close();
    }

    @Test
    void rejectsLaterBatchesUntilTheFirstArrives() throws IOException {
        HostedPartition replica = host(registration(2, 0, BOTH));
        apply(replica, registration(1, 1, BOTH));

        List<String> outcomes = send(replica, 1, 2, 0, 1, 2);

        assertThat(outcomes).containsExactly(RETRY, RETRY, WRITTEN, WRITTEN, WRITTEN);
    }

    @Test
    void acceptsTheLowestRetryOfAProducerWhoseRecordsWereDeleted() throws IOException {
        HostedPartition replica = host(registration(1, 1, BOTH));

        List<String> outcomes = send(replica, 41, 40, 41, 40, 41);

        assertThat(outcomes).containsExactly(RETRY, RETRY, RETRY, WRITTEN, WRITTEN);
    }

    @Test
    void keepsOrderWhenTheOnlyReplicaHasMovedHere() throws IOException {
        HostedPartition replica = host(registration(2, 0, BOTH));
        apply(replica, registration(1, 1, SOLE));

        List<String> outcomes = send(replica, 1, 0, 1);

        assertThat(outcomes).containsExactly(RETRY, WRITTEN, WRITTEN);
    }

    @Test
    void acceptsAnySequenceOnceTheHandoverIsOver() throws IOException {
        HostedPartition replica = host(registration(1, 1, BOTH));
        stepped.advanceMs(120_000);

        assertThat(send(replica, 40)).containsExactly(WRITTEN);
    }

    @Test
    void acceptsAnySequenceWhenNoOtherBrokerCanHaveLed() throws IOException {
        HostedPartition replica = host(registration(1, 1, SOLE));
        apply(replica, registration(1, 2, SOLE));

        assertThat(send(replica, 40)).containsExactly(WRITTEN);
    }

    @Test
    void acksOneWaitsForTheFollowersWhileADemotionIsExpected() throws IOException {
        HostedPartition replica = host(registration(1, 0, BOTH));
        assertThat(send(replica, 0)).containsExactly(WRITTEN);
        stepped.handingOver.set(true);

        Future<AppendOutcome> outcome = stepped.append(replica, batch(1), 1, TIMEOUT_MS);

        Await.until("the leader has flushed", () -> replica.log().flushedEnd().offset() == 2);
        stepped.settle();
        assertThat(outcome.isComplete()).isFalse();
        replica.onFollowerFetch(2, 1, 0, 2, 0);
        stepped.settle();
        assertThat(await(outcome)).isInstanceOf(AppendOutcome.Appended.class);
    }

    @Test
    void acksOneIsNotAcknowledgedIfTheDemotionComesFirst() throws IOException {
        HostedPartition replica = host(registration(1, 0, BOTH));
        stepped.handingOver.set(true);
        Future<AppendOutcome> outcome = stepped.append(replica, batch(0), 1, TIMEOUT_MS);

        apply(replica, registration(2, 1, BOTH));

        assertThat(((AppendOutcome.Rejected) await(outcome)).error().reason()).isEqualTo(Reason.NOT_LEADER);
    }

    @Test
    void acksOneDoesNotWaitWhereNoFollowerCanTakeOver() throws IOException {
        HostedPartition replica = host(new PartitionRegistration(0, 1, 0, 0, BOTH, SOLE));
        stepped.handingOver.set(true);

        Future<AppendOutcome> outcome = stepped.append(replica, batch(0), 1, TIMEOUT_MS);

        assertThat(await(outcome)).isInstanceOf(AppendOutcome.Appended.class);
    }

    private HostedPartition host(PartitionRegistration registration) throws IOException {
        return stepped.host(
                logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults()), registration);
    }

    private static PartitionRegistration registration(int leader, int epoch, List<Integer> replicas) {
        return new PartitionRegistration(0, leader, epoch, epoch, replicas, replicas);
    }

    private void apply(HostedPartition replica, PartitionRegistration registration) {
        stepped.run(() -> replica.command(writer -> writer.roles().apply(new PartitionLeadership(1, registration))));
    }

    private List<String> send(HostedPartition replica, int... sequences) {
        return Arrays.stream(sequences)
                .mapToObj(sequence -> await(stepped.append(replica, batch(sequence), 1, TIMEOUT_MS)))
                .map(outcome -> outcome instanceof AppendOutcome.Rejected rejected
                        ? rejected.error().reason().name()
                        : WRITTEN)
                .toList();
    }

    private ByteBuffer batch(int sequence) {
        return RecordBatchBuilder.uncompressed()
                .producer(7, (short) 0, sequence)
                .append(stepped.clock.nowMs(), null, ByteBuffer.allocate(10))
                .build();
    }
}
