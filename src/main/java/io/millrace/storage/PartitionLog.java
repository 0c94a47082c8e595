package io.millrace.storage;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.ActiveProducer;
import io.millrace.common.EpochEnd;
import io.millrace.common.Invariants;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.config.TopicConfig;
import io.millrace.record.RecordSlice;
import io.millrace.storage.file.LogFiles;
import io.millrace.storage.file.PartitionMetadataFile;
import io.millrace.storage.file.SpareRoom;
import io.millrace.storage.producer.AppendOrigin;
import io.millrace.storage.producer.ProducerStateManager;
import io.millrace.storage.segment.Retention;
import io.millrace.storage.segment.RollPolicy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The log of one partition: its segments, indexes, leader epochs and producer states.
 *
 * <p>Owned by the partition's context: methods that change it are called there only. Methods marked <em>any thread</em>
 * read what the owner has published. What is asked beside appending, reading and replication has its own places: {@link #lookup},
 * {@link #timeline}, {@link #damage} and {@link #swap}. Invariant: log start offset &lt;= flushed end offset &lt;= log end offset.
 */
public final class PartitionLog {
    /** Replaced as a whole when the log moves to another directory. */
    private volatile LogParts parts;

    private final OptionalLong firstMissing;
    private volatile long highWatermark;
    private volatile long heldByAll;

    PartitionLog(LoadedLog loaded, TopicConfig config, LogEnvironment environment) {
        firstMissing = loaded.firstMissing();
        parts = LogParts.of(loaded, config, environment);
    }

    /** Any thread. */
    public TopicPartition topicPartition() {
        return parts.state().topicPartition();
    }

    /** Any thread. */
    public TopicId topicId() {
        return parts.state().topicId();
    }

    /** Any thread. */
    public Path directory() {
        return parts.state().directory();
    }

    /** Whether the disk will be full soon, or is. Any thread. */
    public boolean diskRunsShort() {
        return SpareRoom.runsShort(directory());
    }

    /** Any thread. */
    public TopicConfig config() {
        return parts.state().config();
    }

    public void updateConfig(TopicConfig config) {
        parts.state().config(config);
        parts.appender().onConfigChange();
    }

    /** First readable offset. Any thread. */
    public long logStartOffset() {
        return parts.state().logStartOffset();
    }

    /** First offset that is readable after a crash of this node too. Any thread. */
    public long durableLogStart() {
        LogState state = parts.state();
        return Math.min(state.recordedLogStart(), state.logStartOffset());
    }

    /** The checkpoint file says {@code offset} now; for its writer. */
    public void logStartRecorded(long offset) {
        parts.state().recordedLogStart(offset);
    }

    /** Returns once {@link #durableLogStart} of this log and all others of the node is where they start now. Any thread. */
    public void recordLogStarts() throws IOException {
        parts.state().environment().checkpoints().writeLogStarts();
    }

    /** Next offset to be written, and where. Any thread. */
    public LogPosition logEnd() {
        return parts.state().logEnd();
    }

    /** Everything before it is on disk (the recovery point). Any thread. */
    public LogPosition flushedEnd() {
        return parts.state().flushedEnd();
    }

    /**
     * How much was committed when somebody said so last, which may be the checkpoint of a run before; kept here to be written down.
     * Not above {@link #logEnd}, which may be lower than it was in that run. Any thread.
     */
    public long highWatermark() {
        return Math.max(logStartOffset(), Math.min(highWatermark, logEnd().offset()));
    }

    /** Takes the high watermark down for {@link #highWatermark}. */
    public void noteHighWatermark(long offset) {
        highWatermark = offset;
    }

    /**
     * Every replica has what is before it, as far as is known here. Compaction takes away for good only what is: a replica that comes back
     * later would never hear of the deletion, or of the end of a transaction, and would tell another story once it leads. Any thread.
     */
    public long heldByAll() {
        return heldByAll;
    }

    /** Takes down for {@link #heldByAll} what the leader has found out. Any thread. */
    public void noteHeldByAll(long offset) {
        heldByAll = offset;
    }

    /** First offset of the oldest transaction that is open or not committed to have ended, if there is one. Any thread. */
    public Optional<LogPosition> firstUnstable() {
        return parts.state().firstUnstable();
    }

    /**
     * First offset that was in this log before it was opened and is not in it now, because a file is gone or was damaged; empty
     * as a rule. What lies behind it cannot be trusted either.
     */
    public OptionalLong firstMissing() {
        return firstMissing;
    }

    public int segmentCount() {
        return parts.state().segments().count();
    }

    /** Bytes in all segments. Any thread. */
    public long sizeBytes() {
        return parts.state().segments().sizeBytes();
    }

    /** Bytes in full segments that begin at or behind an offset. Any thread. */
    public long fullBytesFrom(long offset) {
        return parts.state().segments().fullBytesFrom(offset);
    }

    /** Bytes in segments that begin at or behind an offset, with the one that is written to. Any thread. */
    public long bytesFrom(long offset) {
        return parts.state().segments().bytesFrom(offset);
    }

    /** End of the full segments that are to be copied by their age or by what is behind them. Any thread, which may read files. */
    public long copyDueEnd(long nowMs) throws IOException {
        return Retention.copyDueEnd(parts.state().segments().list(), config(), nowMs);
    }

    /** How many full segments begin at or behind an offset. Any thread. */
    public int fullSegmentsFrom(long offset) {
        return parts.state().segments().fullSegmentsFrom(offset);
    }

    /** When the segment that is written to is full by its age, by the wall clock. Any thread. */
    public long activeUntilMs() {
        return RollPolicy.untilMs(parts.state().segments().active(), config());
    }

    /**
     * Validates the batches in {@code batches} (position to limit), stamps offsets and leader epoch in place, and appends
     * them. The buffer is not kept.
     *
     * @throws IOException the disk refused; nothing became readable and a later append may work again
     */
    public AppendOutcome append(ByteBuffer batches, int leaderEpoch, AppendOrigin origin) throws IOException {
        return parts.appender().append(batches, leaderEpoch, origin);
    }

    /** Covers everything appended so far; the caller forces it (any thread) and then calls {@link #onFlushed}. */
    public FlushTicket prepareFlush() {
        return parts.flusher().prepare();
    }

    /** Raises {@link #flushedEnd} after {@link FlushTicket#force} returned. */
    public void onFlushed(FlushTicket ticket) {
        parts.flusher().onFlushed(ticket);
    }

    /** Whether a flush still has anything to say: not after the log went over to a copy that is on the disk as a whole. */
    public boolean concerns(FlushTicket ticket) {
        return ((LogFlush) ticket).isOf(parts.state());
    }

    /** Work that makes the next flushes quick, if there is some now; for one thread that may wait for the disk. */
    public Optional<Runnable> spaceAhead() {
        return parts.flusher().space().due();
    }

    /** Releases unused preallocation, and producer state if the broker needs the heap. Called periodically. */
    public void giveSpaceBack() throws IOException {
        if (!parts.state().isClosed()) {
            parts.state().accountForSegments();
            parts.state().producers().evictIfNeeded();
            parts.flusher().space().giveBack();
        }
    }

    /**
     * Reads whole batches from the one that contains {@code offset}. Any thread; may touch the disk unless
     * {@link #isHot} says otherwise.
     *
     * @param maxBytes bound of the slice; the last batch may be cut there unless it is the first
     * @param upperBound no byte at or behind this position is returned
     * @param minOneBatch return the first batch whole even when it is larger than {@code maxBytes}
     * @return the slice (possibly empty), or a refusal (OFFSET_OUT_OF_RANGE, CORRUPT_MESSAGE where the bytes are damaged)
     */
    public Outcome<RecordSlice> read(long offset, int maxBytes, LogPosition upperBound, boolean minOneBatch)
            throws IOException {
        LogParts current = parts;
        try {
            Outcome<RecordSlice> outcome = current.reader().read(offset, maxBytes, upperBound, minOneBatch);
            if (outcome instanceof Outcome.Done<RecordSlice> || current.state() == parts.state()) {
                return outcome;
            }
        } catch (IOException failed) {
            if (current.state() == parts.state()) {
                throw failed;
            }
        }
        return parts.reader().read(offset, maxBytes, upperBound, minOneBatch); // The log has moved meanwhile.
    }

    /** Whether a read at {@code offset} is of recently written bytes in an open file, so that it will not block. Any thread. */
    public boolean isHot(long offset) {
        return parts.reader().isHot(offset);
    }

    /** Translates an offset to the position of its batch. Any thread. */
    public Optional<LogPosition> locate(long offset) throws IOException {
        return parts.reader().locate(offset);
    }

    /** Aborted transactions that overlap {@code fromOffset} (inclusive) to {@code toOffset} (exclusive). Any thread. */
    public List<AbortedTransaction> abortedTransactions(long fromOffset, long toOffset) throws IOException {
        return parts.aborted().within(fromOffset, toOffset);
    }

    /**
     * Aborted transactions that overlap what was read: {@code records} from {@code fromOffset}, below {@code boundOffset}. May
     * name a few that begin a little behind it. Any thread.
     */
    public List<AbortedTransaction> abortedTransactions(long fromOffset, RecordSlice records, long boundOffset)
            throws IOException {
        return parts.aborted().within(fromOffset, records, boundOffset);
    }

    /** Searches by time, and what tools and the console ask. To be taken anew for each question: a move replaces it. Any thread. */
    public LogLookup lookup() {
        return parts.lookup();
    }

    /** How the records spread over time; taken anew as {@link #lookup} is. Any thread. */
    public LogTimeline timeline() {
        return new LogTimeline(parts.state());
    }

    /** What is known of damaged bytes, and the search for more; taken anew as {@link #lookup} is. Any thread. */
    public LogDamage damage() {
        return parts.state().damage();
    }

    /** What compaction works on; taken anew as {@link #lookup} is. */
    public SegmentSwap swap() {
        return parts.swap();
    }

    /** End offset of the largest epoch that is not above {@code leaderEpoch} (KIP-101, KIP-279). Any thread. */
    public Optional<EpochEnd> endOffsetForEpoch(int leaderEpoch) {
        return parts.state()
                .epochs()
                .endOffsetFor(leaderEpoch, parts.state().logEnd().offset());
    }

    /** The last epoch that is known to have begun; -1 when there is none. Any thread. */
    public int latestLeaderEpoch() {
        return parts.state().epochs().latestEpoch().orElse(-1);
    }

    /** Leader epoch in which {@code offset} was written. Any thread. */
    public Optional<Integer> epochOf(long offset) {
        OptionalInt epoch = parts.state().epochs().epochOf(offset);
        return epoch.isPresent() ? Optional.of(epoch.getAsInt()) : Optional.empty();
    }

    /** Notes that a leader epoch begins at the log end. */
    public void beginLeaderEpoch(int leaderEpoch) throws IOException {
        parts.state().failIfClosed();
        parts.state().epochs().assign(leaderEpoch, parts.state().logEnd().offset());
    }

    /** Everything before {@code highWatermark} is committed, and with it the transactions that ended there. */
    public void onHighWatermark(long highWatermark) {
        if (parts.state().producers().onHighWatermark(highWatermark)) {
            parts.state().refreshFirstUnstable(parts.reader());
        }
    }

    /** Whether a batch of this producer and epoch goes on with a transaction that is open here. */
    public boolean inTransaction(long producerId, short producerEpoch) {
        return parts.state().producers().inTransaction(producerId, producerEpoch);
    }

    /** Whether this log remembers a producer. */
    public boolean knowsProducer(long producerId) throws IOException {
        return parts.state().producers().knows(producerId);
    }

    /** See {@link ProducerStateManager#activeProducers}. */
    public List<ActiveProducer> activeProducers() {
        return parts.state().producers().activeProducers();
    }

    /** No producer that this log remembers has a higher ID; -1 if there is none. */
    public long highestProducerId() {
        return parts.state().producers().highestProducerId();
    }

    /** Forgets producers that have been idle for {@code producer.id.expiration.ms}. */
    public void expireProducers() {
        parts.state().producers().expire(parts.state().nowMs());
        parts.state().refreshFirstUnstable(parts.reader());
    }

    /** Rolls when {@code max.compaction.lag.ms} says that the active segment must become cleanable. */
    public void rollForCompaction() throws IOException {
        parts.state().failIfClosed();
        parts.roller().rollForCompaction();
    }

    /**
     * Moves the log start up (DeleteRecords, retention); segments wholly below it are deleted later.
     *
     * @return the new log start offset, which is the old one when {@code offset} is not above it
     */
    public long advanceLogStart(long offset) throws IOException {
        return parts.trimmer().advanceLogStart(offset);
    }

    /**
     * Rolls and deletes what size and time retention say; only segments wholly below {@code highWatermark} go.
     *
     * @return the number of segments deleted
     */
    public int applyRetention(long highWatermark) throws IOException {
        return applyRetention(highWatermark, 0);
    }

    /**
     * The same for a topic of which segments wholly below {@code copiedEnd} are in the object store: no others go, if the topic wants them
     * there.
     */
    public int applyRetention(long highWatermark, long copiedEnd) throws IOException {
        return applyRetention(highWatermark, copiedEnd, RetentionHold.NONE);
    }

    /** The same, where somebody may still need what is over. */
    public int applyRetention(long highWatermark, long copiedEnd, RetentionHold hold) throws IOException {
        return parts.trimmer().applyRetention(highWatermark, copiedEnd, hold);
    }

    /**
     * Copies all batches at and behind an offset into a file of their own, before they are removed; on the disk when this returns.
     *
     * @param name beginning of the file's name, before the offset
     */
    public Path keepFrom(long offset, String name) throws IOException {
        parts.state().failIfClosed();
        return TailCopy.write(this, name, offset, parts.state().environment().opener());
    }

    /** Removes all batches at and behind {@code offsetExclusive}. */
    public void truncateTo(long offsetExclusive) throws IOException {
        parts.state().failIfClosed();
        parts.truncation().truncateTo(offsetExclusive);
    }

    /** Removes all batches from the first {@link #damage} on; only where others have them. */
    public void cutDamage() throws IOException {
        parts.state().failIfClosed();
        parts.truncation().cutDamage();
    }

    /** Drops all batches and goes on, empty, at {@code offset}: a follower that ends where its leader's log has not begun. */
    public void restartAt(long offset) throws IOException {
        parts.state().failIfClosed();
        parts.truncation().restartAt(offset);
    }

    /**
     * Writes a little beside the log and removes it again.
     *
     * @throws IOException the disk does not take writes
     */
    public void probeDisk() throws IOException {
        LogFiles.probe(parts.state().environment().opener(), parts.state().directory());
    }

    /** Takes the id a topic got after its log was made; for logs of nodes that knew no ids. */
    public void adopt(TopicId topicId) throws IOException {
        PartitionMetadataFile.write(parts.state().directory(), topicId);
        parts.state().topicId(topicId);
    }

    /** Offset that the next checkpoint gives as the one up to which this log needs no recovery; for its writer. */
    public long takeRecoveryPoint() {
        return parts.state().takeRecoveryPoint();
    }

    /** The parts as they are now; a move replaces them. */
    public LogParts parts() {
        return parts;
    }

    /**
     * Goes over to a copy of this log in another directory, which is the same byte for byte and durable; readers that hold
     * slices of the old files keep them.
     *
     * @param former where the old files are by now
     */
    public void relocate(PartitionLog copy, Path former) throws IOException {
        LogParts old = parts;
        Invariants.check(
                copy.logEnd().equals(old.state().logEnd()), "copy ends at %s, not at %s", copy.logEnd(), logEnd());
        copy.parts.state().producers().takeOver(old.state().producers());
        copy.parts.state().refreshFirstUnstable(copy.parts.reader());
        old.state().directory(former);
        parts = copy.parts;
        old.abandon();
    }

    /** Leaves on the disk all that the next start needs to trust the log, and lets the files go. */
    public void close() throws IOException {
        parts.close();
    }

    /** Lets the files go as they are; readers that hold a slice keep it. */
    public void abandon() throws IOException {
        parts.abandon();
    }
}
