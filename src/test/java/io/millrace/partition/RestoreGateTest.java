package io.millrace.partition;

import static io.millrace.partition.SteppedOwner.TIMEOUT_MS;
import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.testkit.GatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log has an open transaction from leader epoch 3. */
class RestoreGateTest {
    private static final long PRODUCER = 7;
    private static final String WRITTEN = "written";
    private static final String RETRY = Reason.NOT_ENOUGH_REPLICAS.name();

    private final SteppedOwner stepped = new SteppedOwner();
    private final LogManager logs;
    private final HostedPartition replica;

    RestoreGateTest(@TempDir Path dir) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", dir.toString());
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), stepped.clock, new GatedDisk());
        PartitionLog log = logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults());
        log.append(
                RecordBatchBuilder.uncompressed()
                        .producer(PRODUCER, (short) 0, 0)
                        .transactional()
                        .append(stepped.clock.nowMs(), null, ByteBuffer.allocate(10))
                        .build(),
                3,
                AppendOrigin.VERIFIED_CLIENT);
        replica = stepped.host(log, new PartitionRegistration(0, 2, 4, 4, List.of(1, 2), List.of(1, 2)));
    }

    @AfterEach
    void close() throws IOException {
        stepped.close();
        logs.close();
    }

    @Test
    void aFollowerThatTakesOverRejectsRecordsAndCommitsUntilTheOldTransactionIsAborted() {
        lead(5, 3);

        List<String> outcomes =
                List.of(produce(), end(ControlRecord.Type.COMMIT), end(ControlRecord.Type.ABORT), produce());

        assertThat(outcomes).containsExactly(RETRY, RETRY, WRITTEN, WRITTEN);
    }

    @Test
    void everyLeaderEpochConfirmsAnOngoingTransactionAgain() {
        lead(5, 3);
        replica.restoreGate().resolve(PRODUCER);
        String confirmed = produce();

        lead(6, 3);

        assertThat(List.of(confirmed, produce())).containsExactly(WRITTEN, RETRY);
    }

    @Test
    void aTransactionThatBeganAfterTheRestoreDelaysNothing() {
        lead(5, 2);

        assertThat(List.of(produce(), end(ControlRecord.Type.COMMIT))).containsExactly(WRITTEN, WRITTEN);
    }

    private void lead(int epoch, int epochBeforeRestore) {
        PartitionRegistration sole = new PartitionRegistration(0, 1, epoch, epoch, List.of(1), List.of(1));
        stepped.run(() -> replica.command(writer -> writer.roles()
                .apply(new PartitionLeadership(1, sole, Optional.empty(), epochBeforeRestore, false, false))));
    }

    private String produce() {
        ByteBuffer batch = RecordBatchBuilder.uncompressed()
                .append(stepped.clock.nowMs(), null, ByteBuffer.allocate(10))
                .build();
        return describe(await(stepped.append(replica, batch, 1, TIMEOUT_MS)));
    }

    private String end(ControlRecord.Type type) {
        ByteBuffer marker = RecordBatchBuilder.uncompressed()
                .producer(PRODUCER, (short) 0, RecordBatch.NO_SEQUENCE)
                .transactional()
                .control()
                .append(stepped.clock.nowMs(), new ControlRecord(type, 0))
                .build();
        long deadlineNanos = stepped.clock.nowNanos() + TIMEOUT_MS * Clock.NANOS_PER_MS;
        return describe(
                await(replica.coordinatorAppends().appendMarker(stepped.context, marker, false, deadlineNanos)));
    }

    private static String describe(AppendOutcome outcome) {
        return outcome instanceof AppendOutcome.Rejected rejected
                ? rejected.error().reason().name()
                : WRITTEN;
    }
}
