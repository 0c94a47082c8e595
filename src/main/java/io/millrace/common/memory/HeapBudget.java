package io.millrace.common.memory;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The {@link HeapAccount}s of one broker, and the limit on their sum. Thread-safe. */
public final class HeapBudget {
    /** The rest is for the broker's own structures, in-flight requests and the garbage collector. */
    public static final int TOTAL_PERCENT = 55;

    private final long maxHeapBytes;
    private final List<HeapAccount> accounts;
    private volatile boolean heapLow;

    /**
     * Creates empty accounts.
     *
     * @param configuredBytes the limits that the operator set; other uses get their default share of the heap
     */
    public HeapBudget(long maxHeapBytes, Map<HeapUse, Long> configuredBytes) {
        this.maxHeapBytes = maxHeapBytes;
        this.accounts = Arrays.stream(HeapUse.values())
                .map(use -> new HeapAccount(
                        this,
                        use,
                        configuredBytes.getOrDefault(use, maxHeapBytes / 100 * use.defaultPercent()),
                        configuredBytes.containsKey(use)))
                .toList();
    }

    /** A budget with the default limits for this JVM's heap. */
    public static HeapBudget ofThisJvm() {
        return new HeapBudget(Runtime.getRuntime().maxMemory(), Map.of());
    }

    @SuppressWarnings("EnumOrdinal") // The list is built from values().
    public HeapAccount account(HeapUse use) {
        return accounts.get(use.ordinal());
    }

    public List<HeapAccount> accounts() {
        return accounts;
    }

    /** The account that holds the most. */
    public HeapAccount largest() {
        return accounts.stream()
                .max(Comparator.comparingLong(HeapAccount::usedBytes))
                .orElseThrow();
    }

    public long maxHeapBytes() {
        return maxHeapBytes;
    }

    /** The sum of all accounts. */
    public long usedBytes() {
        long sum = 0;
        for (int index = 0; index < accounts.size(); index++) {
            sum += accounts.get(index).usedBytes();
        }
        return sum;
    }

    /** Set based on heap usage after garbage collection. It stops growth even if the estimates are too low. */
    public void setHeapLow(boolean heapLow) {
        this.heapLow = heapLow;
    }

    public boolean isHeapLow() {
        return heapLow;
    }

    boolean fits(long bytes) {
        return usedBytes() + bytes <= maxHeapBytes / 100 * TOTAL_PERCENT;
    }
}
