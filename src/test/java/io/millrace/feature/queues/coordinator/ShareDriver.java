package io.millrace.feature.queues.coordinator;

import io.millrace.coordinator.CoordinatorDriver;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.TestHeap;

/** The stored states of share groups, run by hand. Owned by one test. */
final class ShareDriver extends CoordinatorDriver<ShareEvent, ShareCoordinator> {
    static final int UPDATES_PER_SNAPSHOT = 10;

    private static final ShareEventCodec CODEC = new ShareEventCodec();

    ShareDriver() {
        this(TestHeap.unlimited());
    }

    ShareDriver(CoordinatorHeap heap) {
        super(() -> new ShareCoordinator(UPDATES_PER_SNAPSHOT, heap, DelayPages.ON_HEAP), ShareDriver::throughTheLog);
    }

    private static ShareEvent throughTheLog(ShareEvent event) {
        EncodedEvent encoded = CODEC.encode(event);
        return CODEC.decode(encoded.key(), encoded.value()).orElseThrow();
    }
}
