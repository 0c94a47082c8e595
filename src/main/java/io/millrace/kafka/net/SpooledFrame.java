package io.millrace.kafka.net;

import io.millrace.kafka.net.memory.FrameSpool;
import io.millrace.kafka.net.memory.NetworkMemory;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request frame, with its length field, that is being collected in the {@link FrameSpool}. Confined to the connection's event
 * loop; the disk I/O runs on the spool's thread, one operation at a time.
 */
final class SpooledFrame {
    private static final Logger log = LoggerFactory.getLogger(SpooledFrame.class);

    private final FrameSpool.Entry entry;
    private final Executor spoolThread;
    private final Executor eventLoop;
    private final Consumer<@Nullable IOException> done;
    private int missingBytes;
    private boolean busy;

    private interface Operation {
        void run() throws IOException;
    }

    /**
     * Starts without bytes.
     *
     * @param done runs on the event loop after each {@link #append} and {@link #load}, with the failure if there was one
     */
    SpooledFrame(NetworkMemory memory, Executor eventLoop, int sizeBytes, Consumer<@Nullable IOException> done) {
        this.entry = memory.spool().newEntry();
        this.spoolThread = memory.spoolThread();
        this.eventLoop = eventLoop;
        this.missingBytes = sizeBytes;
        this.done = done;
    }

    int missingBytes() {
        return missingBytes;
    }

    boolean isBusy() {
        return busy;
    }

    /** Writes the next part of the frame, and releases it. */
    void append(ByteBuf part) {
        missingBytes -= part.readableBytes();
        run(part, () -> entry.append(part.nioBuffer()));
    }

    /** Reads the complete frame into the readable bytes of {@code target}. */
    void load(ByteBuf target) {
        run(target.retain(), () -> entry.read(target.nioBuffer()));
    }

    private void run(ByteBuf buffer, Operation operation) {
        busy = true;
        spoolThread.execute(() -> {
            IOException failure = attempt(operation);
            eventLoop.execute(() -> {
                buffer.release();
                busy = false;
                done.accept(failure);
            });
        });
    }

    /** Frees the disk space, after the operation that is in progress. */
    void delete() {
        spoolThread.execute(() -> {
            IOException failure = attempt(entry::delete);
            if (failure != null) {
                log.warn("Cannot free space in the request spool file: {}", failure.toString());
            }
        });
    }

    private static @Nullable IOException attempt(Operation operation) {
        try {
            operation.run();
            return null;
        } catch (IOException failure) {
            return failure;
        }
    }
}
