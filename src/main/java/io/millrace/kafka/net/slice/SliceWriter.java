package io.millrace.kafka.net.slice;

import io.millrace.kafka.net.memory.ResponseMemory;
import io.millrace.kafka.protocol.EncodedResponse;
import io.millrace.kafka.protocol.EncodedResponse.Part;
import io.millrace.log.record.RecordSlice;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the parts of a response to the socket, without flushing. Record slices are sent as file regions if the socket
 * supports them, and otherwise in chunks. Confined to the connection's event loop. The socket releases every part, even
 * if it is already closed.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the socket; the last part notifies the caller.
public final class SliceWriter {
    private final boolean zeroCopy;
    private final ResponseMemory memory;

    /**
     * Creates a writer for one connection.
     *
     * @param zeroCopy false with TLS, whose pipeline must contain a chunked write handler
     */
    public SliceWriter(boolean zeroCopy) {
        this(zeroCopy, new ResponseMemory(Long.MAX_VALUE)); // The few inter-broker sockets always use full-size chunks.
    }

    /** Creates a writer for a client connection, whose chunks shrink as {@code memory} fills. */
    public SliceWriter(boolean zeroCopy, ResponseMemory memory) {
        this.memory = memory;
        this.zeroCopy = zeroCopy;
    }

    /**
     * Writes all parts.
     *
     * @param done completes when the last part is written
     * @param lost called if records can no longer be read; the response is then partly sent, so the connection must be
     *     closed
     */
    public void write(
            ChannelHandlerContext channel, EncodedResponse response, ChannelPromise done, Consumer<IOException> lost) {
        List<Part> parts = response.parts();
        int last = parts.size() - 1;
        for (int i = 0; i < last; i++) {
            channel.write(message(parts.get(i), lost), zeroCopy ? channel.voidPromise() : channel.newPromise());
        }
        channel.write(message(parts.get(last), lost), done);
    }

    private Object message(Part part, Consumer<IOException> lost) {
        if (part instanceof Part.Slice slice) {
            return region(slice.records(), lost);
        }
        return ((Part.Bytes) part).buffer();
    }

    private Object region(RecordSlice records, Consumer<IOException> lost) {
        if (!zeroCopy) {
            return new SliceChunks(records, memory, lost);
        }
        if (!records.mayKeepOpen()) {
            return new CopiedSliceRegion(records, lost);
        }
        try {
            return new SliceRegion(records, lost);
        } catch (IOException unreadable) {
            records.close();
            lost.accept(unreadable);
            return Unpooled.EMPTY_BUFFER; // The socket is closed by now.
        }
    }
}
