package io.millrace.tables;

import io.millrace.cluster.TopicRegistration;
import io.millrace.config.TableSettings;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/** What is to be done for one topic's table, and how it stands. Confined to {@link TableWork}. */
final class TopicJob {
    private static final long FIRST_PAUSE_NANOS = 250_000_000L;
    private static final int MOST_DOUBLINGS = 7;
    /** Transactions are usually over by then. */
    private static final long MOST_OPEN_MS = 60_000;

    private TopicRegistration topic;
    private TableSettings settings;
    /** Those who want the records that are there when the next turn begins. */
    private List<Promise<Void>> waiting = new ArrayList<>();

    private boolean isQueued;
    /** Whether a turn is to commit whatever there is. */
    private boolean isWanted;

    private boolean isBehind;
    private long behindSinceNanos;
    private boolean hasCommitted;
    private long committedNanos;
    private long nextLookNanos;
    private int failures;
    private long lagRecords;
    private String trouble = "";
    private final OpenTransactions open = new OpenTransactions();
    private final SnapshotTime snapshotTime = new SnapshotTime();

    TopicJob(TopicRegistration topic, TableSettings settings, long nowNanos) {
        this.topic = topic;
        this.settings = settings;
        this.nextLookNanos = nowNanos;
    }

    void update(TopicRegistration nowTopic, TableSettings nowSettings) {
        topic = nowTopic;
        settings = nowSettings;
    }

    TopicRegistration topic() {
        return topic;
    }

    TableSettings settings() {
        return settings;
    }

    SnapshotTime snapshotTime() {
        return snapshotTime;
    }

    void await(Promise<Void> loaded) {
        // While the table keeps failing, loads that have timed out would pile up.
        waiting.removeIf(earlier -> earlier.future().isComplete());
        waiting.add(loaded);
    }

    boolean isAwaited() {
        return !waiting.isEmpty();
    }

    /** Puts it into the queue; false when it is there already. */
    boolean queue() {
        boolean isNew = !isQueued;
        isQueued = true;
        return isNew;
    }

    /** Begins a turn; whoever comes later waits for the next one. */
    List<Promise<Void>> begin() {
        isQueued = false;
        isWanted = !waiting.isEmpty();
        List<Promise<Void>> taken = waiting;
        waiting = new ArrayList<>();
        return taken;
    }

    boolean isDue(long nowNanos) {
        return nowNanos - nextLookNanos >= 0;
    }

    /** Takes note of what nobody can read yet. */
    void seesOpen(List<OpenRange> ranges, long nowNanos) {
        open.see(ranges, nowNanos);
    }

    /** Whether what the topic has more than the table is to be committed now. */
    boolean sees(long lag, long enoughRecords, long nowNanos) {
        lagRecords = lag;
        if (lag == 0) {
            isBehind = false;
        } else if (!isBehind) {
            isBehind = true;
            behindSinceNanos = nowNanos;
        }
        return lag > 0 && (isWanted || lag >= enoughRecords || lagMs(nowNanos) >= settings.maxLagMs());
    }

    private long lagMs(long nowNanos) {
        return isBehind ? (nowNanos - behindSinceNanos) / 1_000_000 : 0;
    }

    /** A turn went well; the table is as it should be. */
    void succeed(long lookInNanos, long nowNanos) {
        failures = 0;
        trouble = "";
        nextLookNanos = nowNanos + lookInNanos;
    }

    /** Everything that was there has been committed. */
    void caughtUp(long nowNanos) {
        isBehind = false;
        lagRecords = 0;
        hasCommitted = true;
        committedNanos = nowNanos;
    }

    /** Whether the table is new enough for who loads it. */
    boolean isYoung(long nowNanos) {
        return hasCommitted && nowNanos - committedNanos < settings.minIntervalMs() * 1_000_000;
    }

    /** A turn failed; the next one comes after a pause that grows. */
    boolean fail(String why, long nowNanos) {
        boolean isNews = !why.equals(trouble);
        if (!isBehind) { // Perhaps: it could not be looked at.
            isBehind = true;
            behindSinceNanos = nowNanos;
        }
        trouble = why;
        nextLookNanos = nowNanos + (FIRST_PAUSE_NANOS << Math.min(failures, MOST_DOUBLINGS));
        failures++;
        return isNews;
    }

    TableStanding standing(long nowNanos) {
        long openMs = open.ageMs(nowNanos);
        boolean isHeld = trouble.isEmpty() && openMs >= Math.max(MOST_OPEN_MS, settings.maxLagMs());
        return new TableStanding(
                topic.name(),
                lagRecords + open.records(),
                trouble.isEmpty(),
                Math.max(lagMs(nowNanos), openMs),
                settings.maxLagMs(),
                isHeld ? open.sentence(nowNanos) : trouble);
    }
}
