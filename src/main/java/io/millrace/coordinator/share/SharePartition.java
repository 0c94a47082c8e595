package io.millrace.coordinator.share;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.coordinator.share.OffsetRuns.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Who has which record of one partition in one share group. Owned by the host of the group, beside the partition's leader.
 *
 * <p>Everything is decided in memory and at once; what has to outlive the node is collected for {@link #takeChanges}. An answer that
 * rests on changes waits until they are stored. When that fails, this machine is dropped and made anew from what is stored: nothing is
 * ever taken back.
 */
public final class SharePartition {
    /** So that a partition with a hole at every other offset costs bounded memory, and a bounded record in the log. */
    static final int MAX_RUNS = 10_000;

    private final ShareRecords records;
    private ShareLimits limits;

    /**
     * A partition as it is stored.
     *
     * @param stored in the order in which it was stored: what comes later is truer
     */
    public SharePartition(ShareLimits limits, long startOffset, List<StoredRun> stored) {
        this.limits = limits;
        this.records = new ShareRecords(startOffset, stored, limits.maxDeliveries());
    }

    /** A partition that begins at an offset, which has to be stored first. */
    public static SharePartition beginning(ShareLimits limits, long startOffset) {
        SharePartition partition = new SharePartition(limits, startOffset, List.of());
        partition.records.startIsNew();
        return partition;
    }

    /** Takes new limits; they hold for what is delivered from now on. */
    public void limit(ShareLimits changed) {
        limits = changed;
    }

    /** First offset that is not settled. */
    public long startOffset() {
        return records.startOffset();
    }

    /** First offset that nobody has had yet. */
    public long endOffset() {
        return records.endOffset();
    }

    /** Where to read for the next consumer; empty while as much is out as may be. */
    public OptionalLong nextOffset() {
        if (records.lockCount() >= limits.maxLocks()) {
            return OptionalLong.empty();
        }
        for (Run<Delivery> run : records.runs().inOrder()) {
            if (run.value().isFree()) {
                return OptionalLong.of(run.first());
            }
        }
        return records.runs().size() < MAX_RUNS ? OptionalLong.of(endOffset()) : OptionalLong.empty();
    }

    /** Gives a consumer what is free among the records that were read for it. */
    public List<AcquiredRun> acquire(ShareClaim claim, long nowMs) {
        return new Acquisition(this, claim, nowMs).run();
    }

    ShareLimits limits() {
        return limits;
    }

    long lockCount() {
        return records.lockCount();
    }

    /** Free parts of these offsets, in order; offsets that nobody has had are a part of their own. */
    List<Run<Delivery>> free(long first, long last) {
        List<Run<Delivery>> free = new ArrayList<>();
        for (Run<Delivery> run : records.within(first, last)) {
            if (run.value().isFree()) {
                free.add(run);
            }
        }
        if (last >= endOffset()) {
            free.add(new Run<>(endOffset(), last, Delivery.NEVER));
        }
        return free;
    }

    /** Gives these offsets, which are free, to a member. */
    void lock(Run<Delivery> free, int deliveries, String memberId, long nowMs) {
        records.lock(free, deliveries, memberId, nowMs + limits.lockMs());
    }

    /** These offsets were given to a member in one range. */
    void delivered(AcquiredRun range) {
        records.delivered(range.first(), range.last());
    }

    /** Says that there is nothing for consumers at these offsets, which are free. */
    void hide(long first, long last) {
        records.settle(first, last, RecordState.ARCHIVED, 0);
        records.advance();
    }

    /** Does what a member says of its records, all of it or, with the reason why not, nothing. */
    public Optional<Refusal> acknowledge(String memberId, List<Acknowledgement> said, long nowMs) {
        for (Acknowledgement each : said) {
            Optional<Refusal> refusal = admit(memberId, each);
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        for (Acknowledgement each : said) {
            for (Run<Delivery> run : records.within(each.first(), each.last())) {
                judge(run, each, nowMs);
            }
        }
        records.advance();
        return Optional.empty();
    }

    private Optional<Refusal> admit(String memberId, Acknowledgement said) {
        if (said.last() < startOffset()) {
            return Optional.empty(); // Settled long ago, by retention or by somebody else.
        }
        if (said.last() >= endOffset()) {
            return Optional.of(new Refusal(
                    Reason.INVALID_REQUEST,
                    "Offset " + said.last() + " was never delivered to this group. The share partition's end offset is "
                            + endOffset() + "."));
        }
        for (Run<Delivery> run : records.within(said.first(), said.last())) {
            if (!run.value().belongsTo(memberId)) {
                return Optional.of(new Refusal(
                        Reason.INVALID_RECORD_STATE,
                        "Offset " + run.first() + " is not acquired by member " + memberId
                                + ". Its acquisition lock may have expired."));
            }
        }
        return Optional.empty();
    }

    private void judge(Run<Delivery> run, Acknowledgement said, long nowMs) {
        Delivery delivery = run.value();
        records.unlock(run);
        switch (said.verdict()) {
            case RENEW -> lock(run, delivery.count(), delivery.memberId(), nowMs);
            case ACCEPT -> records.settle(run.first(), run.last(), RecordState.ACKNOWLEDGED, delivery.count());
            case GAP -> records.settle(run.first(), run.last(), RecordState.ARCHIVED, delivery.count());
            case REJECT -> giveUp(run, new Farewell(true, delivery.memberId(), said.error()));
            case RELEASE -> {
                boolean asConfigured = said.restMs() == Acknowledgement.AS_CONFIGURED;
                long restMs = asConfigured ? limits.backoff().afterMs(delivery.count()) : said.restMs();
                giveBack(run, nowMs + restMs, nowMs);
            }
        }
    }

    /** Others may try from a time on, unless there were enough who did. */
    private void giveBack(Run<Delivery> run, long dueMs, long nowMs) {
        Delivery delivery = run.value();
        if (delivery.count() >= limits.maxDeliveries()) {
            giveUp(run, new Farewell(false, delivery.memberId(), ""));
            return;
        }
        records.giveBack(run, delivery.count(), dueMs > nowMs ? dueMs : 0);
    }

    private void giveUp(Run<Delivery> run, Farewell why) {
        if (limits.deadLetters()) {
            records.giveUp(run, why);
        } else {
            records.settle(
                    run.first(), run.last(), RecordState.ARCHIVED, run.value().count());
        }
    }

    /** The first records whose dead letters are to be written, all for the same reason. */
    public Optional<GivenUpRun> givenUp() {
        return records.givenUp();
    }

    /** The dead letters of these records are written, or there is nothing to write. */
    public void archive(long first, long last) {
        for (Run<Delivery> run : records.takeGivenUp(first, last)) {
            records.settle(
                    run.first(), run.last(), RecordState.ARCHIVED, run.value().count());
        }
        records.advance();
    }

    /** These records get another last chance from a time on, instead of dead letters. */
    public void spare(long first, long last, long dueMs) {
        for (Run<Delivery> run : records.takeGivenUp(first, last)) {
            records.giveBack(run, Math.min(run.value().count(), limits.maxDeliveries() - 1), dueMs);
        }
    }

    /**
     * Has the group work on a record again that is settled, as if nobody had had it.
     *
     * @param times how often it came back, this time included
     * @return false when it is not settled: then it is on its way already
     */
    public boolean reopen(long offset, int times) {
        boolean settled = offset < startOffset()
                || records.within(offset, offset).stream()
                        .anyMatch(run -> run.value().state().isTerminal());
        if (settled) {
            records.reopen(offset, offset, times);
        }
        return settled;
    }

    /** The number of ranges of records in the same state. Memory grows with it. */
    public int runCount() {
        return records.runs().size();
    }

    /** Whether there are so many holes that no more may be made. */
    public boolean isFull() {
        return records.runs().size() >= MAX_RUNS;
    }

    /** Settles a record that nobody has, without a consumer; false when somebody has it, or it is settled already. */
    public boolean settle(long offset, boolean accepted) {
        records.extendTo(offset + 1);
        boolean free = records.within(offset, offset).stream()
                .anyMatch(run -> run.value().isFree());
        if (free) {
            RecordState state = accepted ? RecordState.ACKNOWLEDGED : RecordState.ARCHIVED;
            records.settle(offset, offset, state, 0);
            records.advance();
        }
        return free;
    }

    /** A member is gone: gives back all that it has. */
    public void release(String memberId) {
        giveBackWhere(delivery -> delivery.belongsTo(memberId));
    }

    /** Gives back whatever anybody has, and ends all rests; says how many records that were. */
    public long releaseAll() {
        long released = 0;
        for (Run<Delivery> run : records.runs().all()) {
            if (run.value().isResting()) {
                records.rested(run);
                released += run.count();
            }
        }
        released += records.lockCount();
        giveBackWhere(delivery -> delivery.state() == RecordState.ACQUIRED);
        return released;
    }

    /** When the next lock is over, or the next rest; empty when there is none. */
    public OptionalLong nextTimeoutMs() {
        OptionalLong lock = records.firstLockMs();
        OptionalLong rest = records.firstRestMs();
        return lock.isPresent() && rest.isPresent()
                ? OptionalLong.of(Math.min(lock.getAsLong(), rest.getAsLong()))
                : lock.isPresent() ? lock : rest;
    }

    /** Gives back what was not acknowledged in time, and what has rested. */
    public void expire(long nowMs) {
        if (isOver(records.firstLockMs(), nowMs)) {
            giveBackWhere(delivery -> delivery.state() == RecordState.ACQUIRED && delivery.untilMs() <= nowMs);
        }
        if (isOver(records.firstRestMs(), nowMs)) {
            for (Run<Delivery> run : records.runs().all()) {
                if (run.value().isResting() && run.value().untilMs() <= nowMs) {
                    records.rested(run);
                }
            }
        }
    }

    private static boolean isOver(OptionalLong time, long nowMs) {
        return time.isPresent() && time.getAsLong() <= nowMs;
    }

    private void giveBackWhere(Predicate<Delivery> which) {
        for (Run<Delivery> run : records.runs().all()) {
            if (which.test(run.value())) {
                records.unlock(run);
                giveBack(run, 0, 0);
            }
        }
        records.advance();
    }

    /** Retention has taken what is below this offset. */
    public void logStartsAt(long offset) {
        if (offset > startOffset()) {
            records.cutBelow(offset);
        }
    }

    /** The log ends here: what the group had behind that was lost with its leader, and will be other records. */
    public void logEndsAt(long offset) {
        if (offset < endOffset()) {
            records.cutFrom(offset);
        }
    }

    /** Whether there is something to be stored. */
    public boolean hasChanges() {
        return records.hasChanges();
    }

    /** What has to be stored since the last time, in the order in which it happened; with {@link #startOffset} it is all. */
    public List<StoredRun> takeChanges() {
        return records.takeChanges();
    }

    /** How many records are settled behind the first that is not. */
    public long settledCount() {
        return records.settledCount();
    }

    /** How the records stand now. */
    public ShareCensus census() {
        return ShareCensus.of(records);
    }

    /** Every run, for comparing with a twin. */
    OffsetRuns<Delivery> runs() {
        return records.runs();
    }
}
