package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets one task at a time hold a large record on the heap, where it needs several times its size. Any number of groups can ask for
 * the same record at once. Thread-safe because the holder changes atomically.
 */
public final class LargeRecordPermit {
    /** Records and batches above this size need the permit. */
    public static final int LARGE_BYTES = 4 << 20;

    public static final OperationError TAKEN = new OperationError(
            Reason.THROTTLED,
            "The next record is larger than " + (LARGE_BYTES >> 20)
                    + " MB, and this broker handles only one such record at a time" + " over HTTP. Retry shortly.");

    private final AtomicReference<@Nullable Holder> holder = new AtomicReference<>();

    private record Holder(Object task, int holds) {}

    /** Succeeds again for an equal task. Each success needs one {@link #release}. */
    public boolean tryAcquire(Object task) {
        Holder now = holder.updateAndGet(before -> before == null
                ? new Holder(task, 1)
                : before.task().equals(task) ? new Holder(task, before.holds() + 1) : before);
        return Objects.requireNonNull(now).task().equals(task);
    }

    /** Returns a claim that acquires the permit only for more than {@code largeBytes}. */
    public Claim claim(Object task, int largeBytes) {
        return new Claim(task, largeBytes);
    }

    /** Acquires the permit when it is first asked to admit a large size, and holds it until it is closed. Confined to its task. */
    public final class Claim implements AutoCloseable {
        private final Object task;
        private final int largeBytes;
        private boolean held;

        private Claim(Object task, int largeBytes) {
            this.task = task;
            this.largeBytes = largeBytes;
        }

        public boolean admits(int bytes) {
            held = held || (bytes > largeBytes && tryAcquire(task));
            return held || bytes <= largeBytes;
        }

        @Override
        public void close() {
            if (held) {
                held = false;
                release();
            }
        }
    }

    public void release() {
        holder.updateAndGet(before -> {
            Holder held = Objects.requireNonNull(before, "the permit is not held");
            return held.holds() == 1 ? null : new Holder(held.task(), held.holds() - 1);
        });
    }
}
