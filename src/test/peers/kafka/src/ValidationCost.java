import io.millrace.common.Outcome;
import io.millrace.log.record.RecordBatchValidator;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.PrimitiveRef;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogValidator;

/** Prints the CPU time that Kafka's and Millrace's validators take for each record, including the batch's checksum. */
public final class ValidationCost {
    private static final int RECORDS = 160;
    private static final int RECORD_BYTES = 100;
    private static final int BATCHES_PER_ROUND = 5_000;
    private static final int ROUNDS = 15;
    private static final long NOW_MS = System.currentTimeMillis();
    private static final long MAX_FUTURE_MS = 3_600_000;

    private ValidationCost() {}

    public static void main(String[] args) {
        System.out.println("| Compression | Kafka, ns | Millrace, ns | Without record validation, ns |");
        System.out.println("| --- | --- | --- | --- |");
        for (String codec : List.of("none", "lz4", "zstd")) {
            Compression compression = Compression.of(codec).build();
            MemoryRecords batch = batch(compression);
            List<BooleanSupplier> validators =
                    List.of(kafka(batch, compression), millrace(batch, true), millrace(batch, false));
            double[][] nanos = new double[validators.size()][ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                for (int column = 0; column < validators.size(); column++) {
                    nanos[column][round] = nanosPerRecord(validators.get(column));
                }
            }
            System.out.printf(
                    "| %s | %.0f | %.0f | %.0f |%n", codec, median(nanos[0]), median(nanos[1]), median(nanos[2]));
        }
    }

    /** Half of each value is random, and the other half is zeros. */
    private static MemoryRecords batch(Compression compression) {
        Random random = new Random(1);
        SimpleRecord[] records = new SimpleRecord[RECORDS];
        for (int index = 0; index < RECORDS; index++) {
            byte[] half = new byte[RECORD_BYTES / 2];
            random.nextBytes(half);
            records[index] = new SimpleRecord(NOW_MS, Arrays.copyOf(half, RECORD_BYTES));
        }
        return MemoryRecords.withRecords(compression, records);
    }

    private static BooleanSupplier kafka(MemoryRecords batch, Compression compression) {
        TopicPartition partition = new TopicPartition("t", 0);
        BufferSupplier buffers = BufferSupplier.create();
        return () -> {
            PrimitiveRef.LongRef offset = PrimitiveRef.ofLong(0);
            new LogValidator(
                            batch,
                            partition,
                            Time.SYSTEM,
                            compression.type(),
                            compression,
                            false,
                            RecordBatch.MAGIC_VALUE_V2,
                            TimestampType.CREATE_TIME,
                            Long.MAX_VALUE,
                            MAX_FUTURE_MS,
                            0,
                            AppendOrigin.CLIENT)
                    .validateMessagesAndAssignOffsets(
                            offset, null, buffers); // Metrics are recorded only for invalid records.
            return batch.firstBatch().isValid() && offset.value == RECORDS;
        };
    }

    /** Millrace receives requests in direct buffers, and Kafka on the heap. */
    private static BooleanSupplier millrace(MemoryRecords batch, boolean parseRecords) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(batch.sizeInBytes())
                .put(batch.buffer())
                .flip();
        RecordBatchValidator validator = new RecordBatchValidator();
        RecordBatchValidator.Rules rules = new RecordBatchValidator.Rules(
                1 << 20, false, false, Long.MAX_VALUE, MAX_FUTURE_MS, Optional.empty(), 0, 1 << 20, parseRecords,
                RecordBatchValidator.RecordCheck.NONE);
        return () -> validator.validateClient(bytes, rules, NOW_MS) instanceof Outcome.Done;
    }

    private static double nanosPerRecord(BooleanSupplier validator) {
        long startNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int count = 0; count < BATCHES_PER_ROUND; count++) {
            if (!validator.getAsBoolean()) {
                throw new IllegalStateException("A valid batch was rejected");
            }
        }
        return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNanos)
                / (double) (BATCHES_PER_ROUND * RECORDS);
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
