package io.millrace.feature.queues.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.coordinator.EncodedEvent;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The bytes are those that Kafka 4.4 writes. */
class ShareEventCodecTest {
    private static final ShareKey KEY = new ShareKey("app", new TopicId(7, 1), 3);
    private static final String SNAPSHOT_KEY = "000000036170700000000000000007000000000000000100000003";
    private static final String SNAPSHOT = "0000000000020000000100000005000000000000000a00000000000003e8000000"
            + "00000007d003000000000000000c000000000000000f02000300000000000000001000000000000000100000010001000400000004";
    private static final String UPDATE_KEY = "000100036170700000000000000007000000000000000100000003";
    private static final String UPDATE =
            "00000000000200000006ffffffffffffffff02000000000000001000000000000000100400050000";

    private final ShareEventCodec codec = new ShareEventCodec();

    private static String hex(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private void agrees(ShareEvent event, String key, String value) {
        EncodedEvent encoded = codec.encode(event);

        assertThat(hex(encoded.key())).isEqualTo(key);
        assertThat(hex(Objects.requireNonNull(encoded.value()))).isEqualTo(value);
        assertThat(codec.decode(encoded.key(), encoded.value())).contains(event);
    }

    @Test
    void writesKafkasSnapshots() {
        List<StoredRun> runs = List.of(
                new StoredRun(12, 15, RecordState.ACKNOWLEDGED, 3), new StoredRun(16, 16, RecordState.AVAILABLE, 1));

        agrees(
                new ShareEvent.Snapshot(KEY, 2, new ShareState(1, 5, 10, 4, runs), 1_000, 2_000),
                SNAPSHOT_KEY,
                SNAPSHOT);
    }

    @Test
    void writesKafkasUpdates() {
        List<StoredRun> changes = List.of(new StoredRun(16, 16, RecordState.ARCHIVED, 5));

        agrees(
                new ShareEvent.Update(KEY, 2, 6, ShareState.UNSET, ShareState.UNKNOWN_COUNT, changes),
                UPDATE_KEY,
                UPDATE);
    }

    @Test
    void forgetsWithATombstone() {
        EncodedEvent encoded = codec.encode(new ShareEvent.Forgotten(KEY));

        assertThat(hex(encoded.key())).isEqualTo(SNAPSHOT_KEY);
        assertThat(encoded.value()).isNull();
        assertThat(codec.decode(encoded.key(), null)).contains(new ShareEvent.Forgotten(KEY));
    }
}
