package io.millrace.partition.waiting;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells one reader which of many values have changed since it last asked, so that it need not visit the others.
 *
 * <p>Thread-safe because the marked entries form a lock-free stack. Marking allocates nothing, and is a single read if the entry is
 * already marked. No change is missed if it is made before it is marked. Bounded by the number of entries.
 */
public final class ChangeFeed<T> {
    private final AtomicReference<@Nullable Entry> top = new AtomicReference<>();

    /** One value's entry in this feed. */
    public final class Entry {
        private final T value;
        private final AtomicBoolean marked = new AtomicBoolean();

        /** Written by the thread that marks the entry, and published through {@link #top}. */
        private @Nullable Entry below;

        private Entry(T value) {
            this.value = value;
        }

        public void markChanged() {
            if (!marked.get() && marked.compareAndSet(false, true)) {
                do {
                    below = top.get();
                } while (!top.compareAndSet(below, this));
            }
        }
    }

    /** Returns a new, unmarked entry. */
    public Entry entryFor(T value) {
        return new Entry(value);
    }

    /** Passes each marked value to the reader once, and clears its mark first. The reader must not throw. */
    public void drain(Consumer<T> reader) {
        Entry next = top.getAndSet(null);
        while (next != null) {
            Entry entry = next;
            next = entry.below;
            entry.below = null;
            entry.marked.set(false);
            reader.accept(entry.value);
        }
    }
}
