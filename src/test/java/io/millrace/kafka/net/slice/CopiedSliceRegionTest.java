package io.millrace.kafka.net.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.FakeSlice;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CopiedSliceRegionTest {
    private final byte[] bytes = new byte[200_000];
    private final ByteBuffer received = ByteBuffer.allocate(bytes.length);
    private final List<IOException> lost = new ArrayList<>();

    /** Takes less than a chunk at a time. */
    private final WritableByteChannel slowSocket = new WritableByteChannel() {
        @Override
        public int write(ByteBuffer source) {
            int count = Math.min(source.remaining(), 7_001);
            received.put(source.slice(source.position(), count));
            source.position(source.position() + count);
            return count;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    };

    @Test
    void sendsEveryByteOnceAndClosesTheSlice() throws IOException {
        new Random(1).nextBytes(bytes);
        FakeSlice slice = new FakeSlice(bytes);

        send(new CopiedSliceRegion(slice, lost::add));

        assertThat(received.array()).isEqualTo(bytes);
        assertThat(slice.closeCount()).isEqualTo(1);
        assertThat(lost).isEmpty();
    }

    @Test
    void reportsRecordsThatAreGone() {
        CopiedSliceRegion region = new CopiedSliceRegion(new FakeSlice(bytes, 100_000), lost::add);

        assertThatThrownBy(() -> send(region)).isInstanceOf(EOFException.class);

        assertThat(lost).hasSize(1);
    }

    private void send(CopiedSliceRegion region) throws IOException {
        while (region.transferred() < region.count()) {
            region.transferTo(slowSocket, region.transferred());
        }
        region.release();
    }
}
