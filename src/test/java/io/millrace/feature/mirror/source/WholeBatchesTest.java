package io.millrace.feature.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class WholeBatchesTest {
    private static ByteBuffer batch(long offset, int epoch) {
        return RecordBatchBuilder.uncompressed()
                .baseOffset(offset)
                .leaderEpoch(epoch)
                .append(1, null, ByteBuffer.wrap(new byte[100]))
                .build();
    }

    @Test
    void leavesOutABatchThatIsCutAtAnyByte() {
        ByteBuffer first = batch(10, 1);
        ByteBuffer second = batch(20, 2);
        for (int cut = 0; cut <= second.remaining(); cut++) {
            ByteBuffer sent = ByteBuffer.allocate(first.remaining() + cut)
                    .put(first.duplicate())
                    .put(second.duplicate().limit(second.position() + cut))
                    .flip();

            WholeBatches whole = WholeBatches.in(sent, 10, 0);

            boolean both = cut == second.remaining();
            assertThat(whole.nextOffset()).isEqualTo(both ? 21 : 11);
            assertThat(whole.lastEpoch()).isEqualTo(both ? 2 : 1);
            assertThat(whole.records().remaining()).isEqualTo(first.remaining() + (both ? second.remaining() : 0));
        }
    }

    @Test
    void staysWhereItIsWithoutAWholeBatch() {
        ByteBuffer cut = batch(10, 1);
        cut.limit(cut.limit() - 1);

        WholeBatches whole = WholeBatches.in(cut, 10, 5);

        assertThat(whole.nextOffset()).isEqualTo(10);
        assertThat(whole.lastEpoch()).isEqualTo(5);
        assertThat(whole.records().hasRemaining()).isFalse();
    }
}
