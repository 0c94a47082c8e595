package io.millrace.feature.queues.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.restore.CorrectedLog;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareEvent;
import io.millrace.feature.queues.coordinator.ShareEventCodec;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.StoredRun;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShareStateCorrectionTest {
    private static final TopicId ORDERS = TopicId.ZERO;
    private static final long END = 100;
    private static final ShareEventCodec CODEC = new ShareEventCodec();

    private final CorrectedLog log =
            new CorrectedLog("states", new ShareStateCorrection(Map.of(new PartitionId(ORDERS, 0), END)));

    private static ShareKey key(String group) {
        return new ShareKey(group, ORDERS, 0);
    }

    private static ShareEvent begun(String group, long startOffset, StoredRun... runs) {
        return new ShareEvent.Snapshot(
                key(group), 3, new ShareState(1, 5, startOffset, runs.length, List.of(runs)), 1_000, 1_000);
    }

    private static StoredRun settled(long first, long last) {
        return new StoredRun(first, last, RecordState.ACKNOWLEDGED, 1);
    }

    private void write(ShareEvent... events) throws IOException {
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed();
        for (ShareEvent event : events) {
            EncodedEvent record = CODEC.encode(event);
            batch.append(1_000, record.key(), record.value());
        }
        ByteBuffer built = batch.build();
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        log.read(bytes);
    }

    private List<ShareEvent> corrections() throws Exception {
        Optional<byte[]> correction = log.correction();
        if (correction.isEmpty()) {
            return new ArrayList<>();
        }
        RecordBatch batch = new RecordBatch().wrap(ByteBuffer.wrap(correction.get()), 0);
        assertThat(batch.maxTimestampMs()).isEqualTo(1_000);
        List<ShareEvent> events = new ArrayList<>();
        try (RecordReader records = RecordReader.open(batch)) {
            while (records.next()) {
                events.add(CODEC.decode(Objects.requireNonNull(records.key()), records.value())
                        .orElseThrow());
            }
        }
        return events;
    }

    @Test
    void forgetsWhatIsSettledBehindTheEnd() throws Exception {
        write(
                begun("across", 90, settled(95, 120)),
                begun("beyond", 40),
                begun("before", 20, settled(30, 99)),
                begun("gone", 150));
        write(
                new ShareEvent.Update(key("beyond"), 3, 6, 150, 1, List.of(settled(160, 170))),
                new ShareEvent.Forgotten(key("gone")));

        assertThat(corrections())
                .containsExactly(
                        new ShareEvent.Update(key("across"), 3, 5, 90, ShareState.UNKNOWN_COUNT, List.of(free(120))),
                        new ShareEvent.Update(key("beyond"), 3, 6, END, ShareState.UNKNOWN_COUNT, List.of(free(170))));
    }

    private static StoredRun free(long last) {
        return new StoredRun(END, last, RecordState.AVAILABLE, 0);
    }

    @Test
    void leavesAGroupAloneThatHasNotBegun() throws Exception {
        write(begun("new", ShareState.UNSET));

        assertThat(corrections()).isEmpty();
    }
}
