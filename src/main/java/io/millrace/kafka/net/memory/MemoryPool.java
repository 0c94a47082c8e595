package io.millrace.kafka.net.memory;

import io.millrace.common.Invariants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A pool of bytes that connections reserve and release, with a queue of waiting connections. Thread-safe; the lock is
 * taken only while a connection waits.
 *
 * <p>A reservation is granted in full or not at all, so holders never wait for each other. One that exceeds the limit
 * is granted when the pool is empty. Grants rotate among the oldest waiter, so that none starves, and the smallest and
 * the newest, so that an ordinary client does not queue behind a large backlog.
 */
public final class MemoryPool {
    private static final int ORDERS = 3;

    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final NavigableSet<Waiter> byAge = new TreeSet<>(Comparator.comparingLong(Waiter::sequence));
    private final NavigableSet<Waiter> bySize =
            new TreeSet<>(Comparator.comparingLong(Waiter::bytes).thenComparingLong(waiter -> -waiter.sequence()));

    private volatile int waiterCount;
    private long sequence;
    private int turn;

    /** The waiter that is next in line. It stays selected until its reservation fits. */
    private @Nullable Waiter nextWaiter;

    /** A queued reservation. */
    record Waiter(long sequence, long bytes, Runnable granted) {}

    public MemoryPool(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Reserves the bytes if they are free and no connection waits. */
    public boolean tryReserve(long bytes) {
        return waiterCount == 0 && take(bytes);
    }

    private boolean take(long bytes) {
        for (long used = usedBytes.get(); used == 0 || used + bytes <= limitBytes; used = usedBytes.get()) {
            if (usedBytes.compareAndSet(used, used + bytes)) {
                return true;
            }
        }
        return false;
    }

    /** Counts bytes that are already allocated, even beyond the limit. */
    public void add(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    public void release(long bytes) {
        long used = usedBytes.addAndGet(-bytes);
        Invariants.check(used >= 0, "used=%d", used);
        if (waiterCount > 0) {
            grant();
        }
    }

    /** Queues a reservation. {@code granted} runs once the bytes are reserved, on any thread, possibly before this returns. */
    Waiter enqueue(long bytes, Runnable granted) {
        Waiter waiter;
        lock.lock();
        try {
            waiter = new Waiter(sequence++, bytes, granted);
            byAge.add(waiter);
            bySize.add(waiter);
            waiterCount = byAge.size();
        } finally {
            lock.unlock();
        }
        grant(); // The last holder may have released before it could see this waiter.
        return waiter;
    }

    /** Removes a waiter from the queue. Has no effect if its reservation was granted. */
    void cancel(Waiter waiter) {
        lock.lock();
        try {
            remove(waiter);
        } finally {
            lock.unlock();
        }
        grant();
    }

    private void grant() {
        List<Waiter> granted = new ArrayList<>();
        lock.lock();
        try {
            for (Waiter next = choose(); next != null && take(next.bytes()); next = choose()) {
                remove(next);
                granted.add(next);
            }
        } finally {
            lock.unlock();
        }
        granted.forEach(waiter -> waiter.granted().run());
    }

    private @Nullable Waiter choose() {
        if (nextWaiter == null && !byAge.isEmpty()) {
            nextWaiter = switch (turn) {
                case 0 -> byAge.first();
                case 1 -> bySize.first();
                default -> byAge.last();
            };
            turn = (turn + 1) % ORDERS;
        }
        return nextWaiter;
    }

    private void remove(Waiter waiter) {
        byAge.remove(waiter);
        bySize.remove(waiter);
        waiterCount = byAge.size();
        if (waiter.equals(nextWaiter)) {
            nextWaiter = null;
        }
    }

    public long limitBytes() {
        return limitBytes;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    public int waiterCount() {
        return waiterCount;
    }
}
