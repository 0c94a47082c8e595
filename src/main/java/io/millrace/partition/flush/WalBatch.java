package io.millrace.partition.flush;

import io.millrace.log.wal.WalEntry;
import io.millrace.log.wal.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;

/** The entries of a flush group for one write-ahead log. Filled on the owner's context, and then written by one thread. */
final class WalBatch {
    private final WriteAheadLog wal;
    private final List<WalEntry> entries = new ArrayList<>();
    private final List<Integer> ticketIndexes = new ArrayList<>();
    private long availableBytes;
    private Runnable ownerReady = () -> {};

    WalBatch(WriteAheadLog wal) {
        this.wal = wal;
        this.availableBytes = wal.availableBytes();
    }

    WriteAheadLog wal() {
        return wal;
    }

    List<WalEntry> entries() {
        return entries;
    }

    /** Returns the group's index of the ticket that an entry belongs to. */
    int ticketIndex(int entryIndex) {
        return ticketIndexes.get(entryIndex);
    }

    /** Keeps the signal that the WAL's writer waits for; see {@link io.millrace.log.wal.WalQueue.Listener}. */
    void setOwnerReady(Runnable signal) {
        ownerReady = signal;
    }

    void signalOwnerReady() {
        ownerReady.run();
    }

    /** Returns false if the WAL has no space, in which case the segment must be fsynced. */
    boolean tryAdd(WalEntry entry, int ticketIndex) {
        if (entry.sizeBytes() > availableBytes) {
            wal.onMissed();
            return false;
        }
        availableBytes -= entry.sizeBytes();
        ticketIndexes.add(ticketIndex);
        return entries.add(entry);
    }
}
