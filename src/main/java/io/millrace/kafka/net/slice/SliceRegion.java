package io.millrace.kafka.net.slice;

import io.millrace.log.record.RecordSlice;
import io.netty.channel.DefaultFileRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Adapts a record slice to a Netty file region for zero-copy sending. Owned by the socket it was written to. Closes the
 * slice once it is sent or the socket closes, but never the file, which other readers share.
 *
 * <p>It extends Netty's own region class because native sockets copy the content of any other. They extract the file
 * descriptor from the JDK's channel, so a channel that a test wraps works only with JDK sockets.
 */
final class SliceRegion extends DefaultFileRegion {
    private final RecordSlice slice;
    private final Consumer<IOException> onReadFailure;

    /**
     * Wraps a slice.
     *
     * @param onReadFailure called if the records no longer exist, so that the rest of the response cannot be sent
     * @throws IOException if the file cannot be opened; the caller still owns the slice
     */
    SliceRegion(RecordSlice slice, Consumer<IOException> onReadFailure) throws IOException {
        super(slice.channel(), slice.position(), slice.sizeBytes());
        this.slice = slice;
        this.onReadFailure = onReadFailure;
    }

    /** Does not call the superclass method, which would close the file. */
    @Override
    protected void deallocate() {
        try {
            if (transferred() < count()) {
                checkRemainingBytes();
            }
        } finally {
            slice.close();
        }
    }

    /**
     * The socket closes both if the file is too short and if the client disconnects. Checking the file distinguishes
     * the two.
     */
    private void checkRemainingBytes() {
        try {
            if (slice.channel().size() < position() + count()) {
                var _ = slice.read(
                        ByteBuffer.allocate(1), slice.sizeBytes() - 1); // Throws an exception that names the file.
            }
        } catch (IOException gone) {
            onReadFailure.accept(gone);
        }
    }
}
