package io.millrace.kafka.net.memory;

import io.millrace.common.Invariants;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that one connection holds in a {@link MemoryPool} or waits for. A connection reuses it for one request after another,
 * so reserving allocates nothing unless it has to wait. Confined to the connection's event loop.
 */
public final class Reservation {
    private final Executor eventLoop;
    private final Runnable onWait;
    private final Runnable onGrant;

    private @Nullable MemoryPool pool;
    private long bytes;
    private MemoryPool.@Nullable Waiter waiter;

    /** Distinguishes the grant of a canceled wait from that of the current one. */
    private int waitGeneration;

    /**
     * Starts empty.
     *
     * @param onWait runs when a wait begins
     * @param onGrant runs on the event loop when a wait ends with the bytes reserved
     */
    public Reservation(Executor eventLoop, Runnable onWait, Runnable onGrant) {
        this.eventLoop = eventLoop;
        this.onWait = onWait;
        this.onGrant = onGrant;
    }

    /** Returns whether the bytes are held. If not, queues for them; repeated calls keep the position in the queue. */
    public boolean reserve(MemoryLanes lanes, long wantedBytes) {
        if (!tryReserve(lanes, wantedBytes) && waiter == null) {
            await(lanes.queueFor(wantedBytes), wantedBytes);
        }
        return isHeld();
    }

    /** Like {@link #reserve(MemoryLanes, long)}, for a single pool. */
    public boolean reserve(MemoryPool from, long wantedBytes) {
        if (pool == null && from.tryReserve(wantedBytes)) {
            pool = from;
            bytes = wantedBytes;
        } else if (pool == null) {
            await(from, wantedBytes);
        }
        return isHeld();
    }

    /** Whether the bytes are held. Does not wait for them. */
    public boolean tryReserve(MemoryLanes lanes, long wantedBytes) {
        if (pool == null) {
            pool = lanes.tryReserve(wantedBytes);
            bytes = pool == null ? 0 : wantedBytes;
        }
        return isHeld();
    }

    private void await(MemoryPool queue, long wantedBytes) {
        int wait = ++waitGeneration;
        pool = queue;
        bytes = wantedBytes;
        waiter = queue.enqueue(wantedBytes, () -> eventLoop.execute(() -> granted(wait, queue, wantedBytes)));
        onWait.run();
    }

    private void granted(int wait, MemoryPool from, long grantedBytes) {
        if (wait == waitGeneration) {
            waiter = null;
            onGrant.run();
        } else {
            from.release(grantedBytes);
        }
    }

    public boolean isHeld() {
        return pool != null && waiter == null;
    }

    public boolean isWaiting() {
        return waiter != null;
    }

    /** Returns the bytes held, or 0 while waiting. */
    public long heldBytes() {
        return isHeld() ? bytes : 0;
    }

    /** Empties this reservation and returns its pool. The caller must release {@link #heldBytes} there. */
    public MemoryPool detach() {
        Invariants.check(isHeld(), "no bytes are reserved");
        MemoryPool holder = Objects.requireNonNull(pool);
        pool = null;
        return holder;
    }

    /** Releases the bytes, or stops waiting for them. Does nothing if the reservation is empty. */
    public void release() {
        MemoryPool holder = pool;
        MemoryPool.Waiter queued = waiter;
        pool = null;
        waiter = null;
        if (holder != null && queued != null) {
            waitGeneration++;
            holder.cancel(queued);
        } else if (holder != null) {
            holder.release(bytes);
        }
    }
}
