package io.millrace.feature.schedules.index;

import java.io.IOException;
import java.nio.LongBuffer;

/** Provides the pages of indexes. All pages have the same size. Confined to the thread that changes the indexes. */
public interface Pages {
    /** Returns a page with undefined content. */
    LongBuffer allocate() throws IOException;

    void release(LongBuffer page);
}
