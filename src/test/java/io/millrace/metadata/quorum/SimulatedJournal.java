package io.millrace.metadata.quorum;

import io.millrace.metadata.MetadataChange;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** A journal that survives crashes, and whose writes now and then break off, done or not. Confined to one simulation. */
final class SimulatedJournal implements MetadataLog {
    private final Random random;
    private final Consumer<Entry> onEntry;
    private final int retainedEntries;
    private final int recordBytes;
    private final Deque<Entry> retained = new ArrayDeque<>();
    private double breakOff;
    private MetadataLogState tail = MetadataLogState.EMPTY;
    private long votedTerm;

    /** @param onEntry told of every commit that is to be written */
    SimulatedJournal(Random random, double breakOff, Consumer<Entry> onEntry) {
        this.random = random;
        this.breakOff = breakOff;
        this.onEntry = onEntry;
        // Few entries and large records, so that short runs with small states also need snapshots in several chunks.
        this.retainedEntries = 1 << random.nextInt(8);
        this.recordBytes = SnapshotSender.MAX_CHUNK_BYTES / (1 << random.nextInt(5));
    }

    /** Adds an entry and a vote that an earlier version wrote. */
    void preload(Entry entry, long term) {
        onEntry.accept(entry);
        tail = tail.with(entry);
        votedTerm = term;
    }

    /** From now on every write works. */
    void repair() {
        breakOff = 0;
    }

    @Override
    public MetadataLogState tail() {
        return tail;
    }

    @Override
    public long votedTerm() {
        return votedTerm;
    }

    @Override
    public void recordVote(long term) throws IOException {
        write(() -> votedTerm = term, 20 * breakOff); // so that words are given that nobody hears of
    }

    @Override
    public void append(Entry entry) throws IOException {
        appendAtomically(List.of(entry));
    }

    @Override
    public void appendAtomically(List<Entry> entries) throws IOException {
        entries.forEach(onEntry);
        MetadataLogState next = tail.withAll(entries);
        advanceTo(next, () -> retained.addAll(entries));
    }

    @Override
    public List<Entry> entriesAfter(EntryId position) {
        while (retained.size() > retainedEntries) {
            retained.removeFirst();
        }
        return retained.stream()
                .dropWhile(entry -> !entry.base().equals(position))
                .toList();
    }

    @Override
    public int encodedBytes(MetadataChange change) {
        return recordBytes;
    }

    @Override
    public void installSnapshot(MetadataLogState history) throws IOException {
        advanceTo(history, retained::clear);
    }

    private void advanceTo(MetadataLogState next, Runnable updateRetained) throws IOException {
        if (!next.last().isAfter(tail.last()) || next.last().term() < votedTerm) {
            throw new AssertionError(
                    "a log at %s with a vote in term %s moves to %s".formatted(tail.last(), votedTerm, next.last()));
        }
        write(
                () -> {
                    tail = next;
                    updateRetained.run();
                },
                breakOff);
    }

    private void write(Runnable change, double breaking) throws IOException {
        boolean breaks = random.nextDouble() < breaking;
        if (!breaks || random.nextBoolean()) {
            change.run();
        }
        if (breaks) {
            throw new IOException("power cut");
        }
    }
}
