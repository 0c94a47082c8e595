package io.millrace.feature.schedules.index;

import io.millrace.common.file.PagedSet;
import io.millrace.common.file.Pages;
import java.io.IOException;
import java.util.Iterator;
import java.util.stream.LongStream;

/**
 * Links each repeating record that was declared again, unchanged, to its successor, which has inherited its due time. A link lasts
 * until a progress record has stored the successor's due time, because until then it follows only from the predecessor. Not
 * thread-safe. After an {@link IOException}, the only valid call is {@link #clear}.
 */
final class Redeclarations {
    /** (predecessor's offset, successor's offset) */
    private final PagedSet byPredecessor;

    /** (successor's offset, predecessor's offset) */
    private final PagedSet bySuccessor;

    Redeclarations(Pages pages) {
        byPredecessor = new PagedSet(pages, 2);
        bySuccessor = new PagedSet(pages, 2);
    }

    void link(long predecessor, long successor) throws IOException {
        byPredecessor.add(predecessor, successor);
        bySuccessor.add(successor, predecessor);
    }

    /** Drops the links that lead to a record. */
    void settle(long offset) {
        for (long[] link = bySuccessor.find(offset); link != null; link = bySuccessor.find(link[1])) {
            bySuccessor.remove(link[0], link[1]);
            byPredecessor.remove(link[1], link[0]);
        }
    }

    boolean hasSuccessor(long offset) {
        return byPredecessor.find(offset) != null;
    }

    /** Returns the offset of a record's last successor, or its own if it has none. */
    long latest(long offset) {
        long latest = offset;
        for (long[] link = byPredecessor.find(offset); link != null; link = byPredecessor.find(latest)) {
            latest = link[1];
        }
        return latest;
    }

    /** Returns the offsets of at most {@code limit} successors that have none themselves. */
    long[] lastSuccessors(int limit) {
        LongStream.Builder found = LongStream.builder();
        Iterator<long[]> links = bySuccessor.from(0, 0);
        for (int count = 0; count < limit && links.hasNext(); ) {
            long offset = links.next()[0];
            if (!hasSuccessor(offset)) {
                found.add(offset);
                count++;
            }
        }
        return found.build().toArray();
    }

    /** Returns the lowest offset of a predecessor, or {@link Long#MAX_VALUE}. */
    long firstPredecessor() {
        return first(byPredecessor);
    }

    /** Returns the lowest offset of a successor, or {@link Long#MAX_VALUE}. */
    long firstSuccessor() {
        return first(bySuccessor);
    }

    boolean isEmpty() {
        return bySuccessor.size() == 0;
    }

    private static long first(PagedSet links) {
        long[] link = links.ceiling(0, 0);
        return link == null ? Long.MAX_VALUE : link[0];
    }

    void clear() {
        byPredecessor.clear();
        bySuccessor.clear();
    }
}
