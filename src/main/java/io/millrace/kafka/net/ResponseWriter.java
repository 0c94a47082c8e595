package io.millrace.kafka.net;

import io.millrace.kafka.net.memory.MemoryLanes;
import io.millrace.kafka.net.memory.MemoryPool;
import io.millrace.kafka.net.memory.RequestMemory;
import io.millrace.kafka.net.slice.SliceWriter;
import io.millrace.kafka.protocol.EncodedResponse;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes the encoded responses of one connection, counts them until the client has read them, and notices a client that does not
 * read. Confined to the connection's event loop.
 */
final class ResponseWriter {
    /** While others wait for its memory, a client has this long to read a response, plus the time at the minimum rate. */
    private static final long GRACE_MS = 3_000;

    private static final long MIN_BYTES_PER_MS = 1_000;

    private final SliceWriter slices;
    private final ConnectionBudget budget;
    private final ResponseAdmission admission;
    private final RequestMemory requests;
    private final Consumer<IOException> onReadFailure;
    private final Runnable onUnblocked;

    /** How long other connections have waited since this client last finished reading a response. */
    private long blockingMs;

    /**
     * Starts with nothing unsent.
     *
     * @param onUnblocked runs when the client has read a response, unless the connection still holds too much
     */
    ResponseWriter(
            SliceWriter slices,
            ConnectionBudget budget,
            ResponseAdmission admission,
            RequestMemory requests,
            Consumer<IOException> onReadFailure,
            Runnable onUnblocked) {
        this.slices = slices;
        this.budget = budget;
        this.admission = admission;
        this.requests = requests;
        this.onReadFailure = onReadFailure;
        this.onUnblocked = onUnblocked;
    }

    /** Whether another response may be encoded. */
    boolean mayWrite() {
        return budget.mayRespond() && admission.mayEncode();
    }

    /** Writes a response without flushing. Returns false, and releases the response, if its request must be repeated. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns the promise itself.
    boolean write(ChannelHandlerContext channel, Exchange exchange, EncodedResponse response) {
        long sizeBytes = response.sizeBytes();
        long memoryBytes = response.memoryBytes();
        if (!admission.maySend(exchange, memoryBytes)) {
            response.release();
            return false;
        }
        MemoryPool pool = admission.onSendStarted(exchange, memoryBytes);
        budget.onSendStarted(sizeBytes);
        ChannelPromise done = channel.newPromise();
        slices.write(channel, response, done, onReadFailure);
        done.addListener(ignored -> {
            blockingMs = 0;
            budget.onSendCompleted(sizeBytes);
            admission.onSendCompleted(pool, memoryBytes);
            if (mayWrite()) {
                onUnblocked.run();
            }
        });
        return true;
    }

    /** Returns the reason for closing the connection, if any. Called periodically while connections wait for memory. */
    Optional<String> checkProgress() {
        boolean holdsRequests =
                !mayWrite() && budget.inFlightBytes() > MemoryLanes.SMALL_BYTES && requests.waiterCount() > 0;
        if (!holdsRequests && !admission.blocksOthers()) {
            return Optional.empty();
        }
        blockingMs += SlowClientMonitor.INTERVAL_MS;
        return blockingMs <= GRACE_MS + budget.unsentBytes() / MIN_BYTES_PER_MS
                ? Optional.empty()
                : Optional.of("the client has not read " + budget.unsentBytes() + " bytes of responses in " + blockingMs
                        + " ms, while other clients are waiting for memory ("
                        + (holdsRequests ? "queued.max.request.bytes" : "queued.max.response.bytes") + ")");
    }
}
