package io.millrace.cluster.hazelcast;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Messages of other nodes that wait for the thread that writes the metadata journal. What is dropped beyond their bound is said again by its
 * sender. Thread-safe because its count is atomic.
 */
final class JournalInbox {
    private final int most;
    private final JournalWatch watch;
    private final Executor journalThread;
    private final AtomicInteger waiting = new AtomicInteger();

    JournalInbox(int most, JournalWatch watch, Executor journalThread) {
        this.most = most;
        this.watch = watch;
        this.journalThread = journalThread;
    }

    /** A message has come, which {@code work} answers when it has its turn. */
    void add(Runnable work) {
        watch.heard();
        if (waiting.incrementAndGet() > most) {
            waiting.decrementAndGet();
            return;
        }
        journalThread.execute(() -> {
            waiting.decrementAndGet();
            watch.turned(); // Behind many messages a tick is late, however well the disk works.
            work.run();
        });
    }
}
