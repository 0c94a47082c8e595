package io.millrace.feature.iceberg.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.rows.RangeTranslation.Translated;
import io.millrace.feature.iceberg.table.rows.RangeTranslator;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogRangeReaderTest {
    private static final int RECORD_COUNT_AT = 57;
    private static final int LAST_OFFSET_DELTA_AT = 23;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    /** A partition with three offsets, whose reads are served by a leader with this last stable offset. */
    private record OneBatch(Supplier<ByteBuffer> batch, long servedEnd) implements TableLog {
        @Override
        public Future<Outcome<Long>> logStartOffset(TopicRegistration topic, int partition) {
            return Future.succeededFuture(Outcome.done(0L));
        }

        @Override
        public Future<Outcome<Long>> lastStableOffset(TopicRegistration topic, int partition) {
            return Future.succeededFuture(Outcome.done(3L));
        }

        @Override
        public Future<Outcome<Long>> highWatermark(TopicRegistration topic, int partition) {
            return lastStableOffset(topic, partition);
        }

        @Override
        public Future<Outcome<ReadResult>> read(TopicRegistration topic, int partition, long offset, int maxBytes) {
            return Future.succeededFuture(Outcome.done(new ReadResult(List.of(), batch.get(), servedEnd)));
        }
    }

    private Translated copy(Supplier<ByteBuffer> batch) throws IOException {
        return copy(batch, 3);
    }

    private Translated copy(Supplier<ByteBuffer> batch, long servedEnd) throws IOException {
        DataFileFactory files = () -> new DataFileFactory.NewFile("file", OutputStream.nullOutputStream());
        TopicRegistration topic = new TopicRegistration(new TopicId(1, 2), "orders", Map.of(), List.of());
        try (RangeTranslator translation = new RangeTranslator(
                TableColumns.INITIAL, files, files, tag -> Outcome.refused(Reason.INVALID_RECORD, "none"))) {
            new LogRangeReader(
                            vertx.getOrCreateContext(),
                            new BlockingPool(vertx, "copy", 1),
                            new OneBatch(batch, servedEnd),
                            topic,
                            List.of(new PlannedRange(0, 0, 3)),
                            LogRangeReader.sinkFor(translation),
                            () -> false)
                    .run()
                    .await();
            return translation.finish();
        }
    }

    @Test
    void reportsTheRestOfACorruptBatchAsRejected() throws IOException {
        ByteBuffer claimsThree = RecordBatchBuilder.uncompressed()
                .append(1, null, ByteBuffer.allocate(1))
                .build();
        claimsThree.putInt(RECORD_COUNT_AT, 3).putInt(LAST_OFFSET_DELTA_AT, 2);

        Translated translated = copy(() -> claimsThree);

        assertThat(translated.files().get(0).rowCount()).isEqualTo(1);
        assertThat(translated.reasons())
                .containsOnlyKeys("The record batch is corrupt: offsets 1 to 2 cannot be read.");
    }

    @Test
    void skipsARangeThatCompactionHasRemoved() throws IOException {
        assertThat(copy(() -> ByteBuffer.allocate(0), 3).files()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void doesNotSkipRecordsThatANewLeaderDoesNotServeYet(long lastStableOffset) {
        assertThatThrownBy(() -> copy(() -> ByteBuffer.allocate(0), lastStableOffset))
                .isInstanceOf(TableException.class)
                .hasMessage("orders-0 has a new leader whose last stable offset has not reached 3 yet.");
    }

    @Test
    void failsInsteadOfHangingWhenAReadThrows() {
        assertThatThrownBy(() -> copy(() -> {
                    throw new IllegalStateException("broken");
                }))
                .hasMessage("broken");
    }
}
