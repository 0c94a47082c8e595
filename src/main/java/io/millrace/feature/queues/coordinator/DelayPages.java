package io.millrace.feature.queues.coordinator;

import io.millrace.common.file.Pages;
import io.millrace.common.file.ScratchPages;
import java.io.Closeable;
import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pages of a broker's {@link DelayedRuns}. They are outside the heap unless the disk is full, because a state change cannot be
 * undone halfway, and a coordinator must be able to load. Thread-safe.
 */
public final class DelayPages implements Pages, Closeable {
    private static final Logger log = LoggerFactory.getLogger(DelayPages.class);
    private static final int PAGE_LONGS = 512;

    /** For state that has no delays, or few. */
    public static final Pages ON_HEAP = new Pages() {
        @Override
        public LongBuffer allocate() {
            return LongBuffer.allocate(PAGE_LONGS);
        }

        @Override
        public void release(LongBuffer page) {
            // The garbage collector frees it.
        }
    };

    private final ScratchPages scratch;
    private final AtomicBoolean failing = new AtomicBoolean();

    public DelayPages(Path file) {
        this.scratch = new ScratchPages(file, PAGE_LONGS);
    }

    @Override
    public LongBuffer allocate() {
        try {
            LongBuffer page = scratch.allocate();
            failing.set(false);
            return page;
        } catch (IOException failed) {
            if (!failing.getAndSet(true)) {
                log.warn("Keeping the delayed records of share groups on the heap: {}", failed.getMessage());
            }
            return LongBuffer.allocate(PAGE_LONGS);
        }
    }

    @Override
    public void release(LongBuffer page) {
        if (page.isDirect()) {
            scratch.release(page);
        }
    }

    @Override
    public void close() throws IOException {
        scratch.close();
    }
}
