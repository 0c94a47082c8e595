package io.millrace.metadata.quorum;

import java.io.IOException;
import java.util.Random;
import java.util.function.Consumer;

/** A journal that survives crashes, and whose writes now and then break off, done or not. Confined to one simulation. */
final class SimulatedJournal implements MetadataLog {
    private final Random random;
    private final Consumer<Entry> onEntry;
    private double breakOff;
    private MetadataLogState tail = MetadataLogState.EMPTY;
    private long votedTerm;

    /** @param onEntry told of every commit that is to be written */
    SimulatedJournal(Random random, double breakOff, Consumer<Entry> onEntry) {
        this.random = random;
        this.breakOff = breakOff;
        this.onEntry = onEntry;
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
        onEntry.accept(entry);
        MetadataLogState next = tail.with(entry);
        write(() -> tail = next, breakOff);
    }

    @Override
    public void installSnapshot(MetadataLogState history) throws IOException {
        write(() -> tail = history, breakOff);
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
