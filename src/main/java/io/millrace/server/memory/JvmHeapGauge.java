package io.millrace.server.memory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.ref.SoftReference;
import java.util.List;

/** The heap of this JVM, for any of its collectors. Confined to one thread at a time. */
final class JvmHeapGauge implements HeapGauge {
    private static final int CANARY_BYTES = 256 << 10;

    /** The pools of long-lived objects: the only heap pools that support a usage threshold. */
    private final List<MemoryPoolMXBean> tenured;

    private final List<MemoryPoolMXBean> heapPools = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .toList();

    /** Concurrent collectors report their background work in beans of their own. */
    private final GarbageCollectorMXBean[] pausing = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(bean ->
                    !bean.getName().endsWith("Cycles") && !bean.getName().contains("Concurrent"))
            .toArray(GarbageCollectorMXBean[]::new);

    /** The JVM clears soft references before it throws OutOfMemoryError, also one that a library then swallows. */
    private SoftReference<byte[]> canary = new SoftReference<>(new byte[CANARY_BYTES]);

    JvmHeapGauge() {
        tenured = heapPools.stream()
                .filter(MemoryPoolMXBean::isUsageThresholdSupported)
                .toList();
    }

    @Override
    public long capacityBytes() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        long tenuredBytes = tenured.stream()
                .mapToLong(pool -> pool.getUsage().getMax())
                .max()
                .orElse(-1);
        return Math.min(heapBytes / 100 * 85, tenuredBytes > 0 ? tenuredBytes : heapBytes);
    }

    @Override
    public long liveBytes() {
        long sum = 0;
        for (MemoryPoolMXBean pool : heapPools) {
            MemoryUsage afterCollection = pool.getCollectionUsage();
            if (afterCollection != null) {
                sum += Math.min(afterCollection.getUsed(), pool.getUsage().getUsed());
            }
        }
        return sum;
    }

    @Override
    public long tenuredBytes() {
        return tenured.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
    }

    @Override
    public long pausedMs() {
        long sum = 0;
        for (GarbageCollectorMXBean bean : pausing) {
            sum += Math.max(0, bean.getCollectionTime());
        }
        return sum;
    }

    @Override
    public boolean takeExhausted() {
        if (canary.get() != null) {
            return false;
        }
        canary = new SoftReference<>(new byte[CANARY_BYTES]);
        return true;
    }

    @Override
    public void collect() {
        System.gc();
    }
}
