package io.millrace.feature.queues.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SplitRecordsTest {
    private static ByteBuffer batch(Compression compression, int records, int valueBytes) {
        RecordBatchBuilder builder = new RecordBatchBuilder(compression, Compression.DEFAULT_LEVEL)
                .baseOffset(0)
                .leaderEpoch(7)
                .logAppendTime(99);
        for (int index = 0; index < records; index++) {
            builder.append(
                    index,
                    UTF_8.encode("k" + index),
                    ByteBuffer.allocate(valueBytes),
                    List.of(new RecordHeader("trace", null)));
        }
        return builder.build();
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void copiesARecordWithoutTheRestOfItsBatch(Compression compression) throws CorruptRecordException {
        SplitRecords split = SplitRecords.of(batch(compression, 100, 10), 40, Long.MAX_VALUE, List.of(), 1);

        assertThat(split.keys().endOffset()).isEqualTo(41);
        RecordBatch copy =
                new RecordBatch().wrap(Objects.requireNonNull(split.batches().get(40L)), 0);
        assertThat(copy.recordCount()).isOne();
        assertThat(copy.leaderEpoch()).isEqualTo(7);
        assertThat(copy.isLogAppendTime()).isTrue();
        try (RecordReader record = RecordReader.open(copy)) {
            assertThat(record.next()).isTrue();
            assertThat(record.offset()).isEqualTo(40);
            assertThat(record.timestampMs()).isEqualTo(99);
            assertThat(record.key()).isEqualTo(UTF_8.encode("k40"));
            assertThat(record.headers()).containsExactly(new RecordHeader("trace", null));
        }
    }

    @Test
    void limitsTheDecompressedBytes() throws CorruptRecordException {
        SplitRecords split = SplitRecords.of(batch(Compression.LZ4, 10, 600_000), 0, Long.MAX_VALUE, List.of(), 1_000);

        assertThat(split.batches()).containsOnlyKeys(0L, 1L);
        assertThat(split.keys().endOffset()).isEqualTo(2);
    }

    @Test
    void doesNotGiveCorruptRecordsAValidChecksum() {
        ByteBuffer batch = batch(Compression.NONE, 1, 100);
        batch.put(batch.limit() - 50, (byte) 1);

        assertThatThrownBy(() -> SplitRecords.of(batch, 0, Long.MAX_VALUE, List.of(), 1))
                .isInstanceOf(CorruptRecordException.class);
    }
}
