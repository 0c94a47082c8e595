package io.millrace.coordinator;

import io.millrace.common.SystemClock;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import java.util.Map;

/** A heap account for coordinators under test. */
public record TestHeap(HeapAccount account, CoordinatorHeap heap) {

    private static final long MAX_HEAP_BYTES = 1L << 50;

    public static TestHeap of(HeapUse use, long limitBytes, int reservedPercent) {
        HeapAccount account = new HeapBudget(MAX_HEAP_BYTES, Map.of(use, limitBytes)).account(use);
        return new TestHeap(account, new CoordinatorHeap(account, reservedPercent, SystemClock.INSTANCE));
    }

    /** A heap that no test fills. */
    public static CoordinatorHeap unlimited() {
        return of(HeapUse.GROUPS, MAX_HEAP_BYTES, 0).heap();
    }
}
