package io.millrace.feature.queues.coordinator;

import io.millrace.common.Invariants;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.EventCodec;
import io.millrace.coordinator.RecordReader;
import io.millrace.coordinator.RecordWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serializes share state events in Kafka's {@code __share_group_state} record format. A key holds the record type,
 * group string, topic ID and partition int32. Values are flexible, version 0:
 *
 * <pre>
 *  0 snapshot  number, state epoch, leader epoch int32 · start offset int64 · created, written ms int64 · runs · completed int32 (tag 0)
 *  1 update    number, leader epoch int32 · start offset int64 · runs · completed int32 (tag 0)
 *    run       first, last offset int64 · state int8 · deliveries int16
 * </pre>
 *
 * <p>Millrace adds tagged fields, which Kafka and earlier versions skip. They then deliver delayed and locked records at once, and the records
 * from the unlisted offset on again, so they lose none. Stateless.
 *
 * <pre>
 *  run               tag 10000  due time int64
 *  run               tag 10001  lock: owner string · end, longest remaining ms int64 · extended int8
 *  snapshot, update  tag 10000  done, failed int64
 *  snapshot          tag 10001  unlisted offset int64 · the runs from that offset on
 *  snapshot, update  tag 10002  the offset below which the log was compacted when the group started int64
 * </pre>
 */
public final class ShareEventCodec implements EventCodec<ShareEvent> {
    private static final int SNAPSHOT = 0;
    private static final int UPDATE = 1;
    private static final int VERSION = 0;
    private static final int COMPLETED_TAG = 0;
    private static final int DUE_TAG = 10_000;
    private static final int LOCK_TAG = 10_001;
    private static final int TOTALS_TAG = 10_000;
    private static final int UNLISTED_TAG = 10_001;
    private static final int COMPACTED_TAG = 10_002;

    @Override
    public EncodedEvent encode(ShareEvent event) {
        return switch (event) {
            case ShareEvent.Snapshot snapshot -> {
                ShareState state = snapshot.state();
                RecordWriter value = new RecordWriter(VERSION, true)
                        .writeInt(snapshot.number())
                        .writeInt(state.stateEpoch())
                        .writeInt(state.leaderEpoch())
                        .writeLong(state.startOffset())
                        .writeLong(snapshot.createdMs())
                        .writeLong(snapshot.writtenMs());
                long unlisted = state.unlistedOffset();
                writeRuns(
                        value,
                        state.runs().stream()
                                .filter(run -> run.first() < unlisted)
                                .toList());
                writeCounts(
                        value,
                        state.settledCount(),
                        Optional.of(state.totals()).filter(totals -> !totals.equals(ShareTotals.ZERO)));
                if (unlisted != ShareState.ALL_LISTED) {
                    value.tagged(
                            UNLISTED_TAG,
                            state.runs().stream()
                                    .filter(run -> run.first() >= unlisted)
                                    .toList(),
                            (out, runs) -> writeRuns(out.writeLong(unlisted), runs));
                }
                writeCompactedBelow(value, state.totals());
                yield new EncodedEvent(key(SNAPSHOT, event.key()), value.end().finish());
            }
            case ShareEvent.Update update -> {
                RecordWriter value = new RecordWriter(VERSION, true)
                        .writeInt(update.number())
                        .writeInt(update.leaderEpoch())
                        .writeLong(update.startOffset());
                writeRuns(value, update.changes());
                writeCounts(value, update.settledCount(), update.totals());
                update.totals().ifPresent(totals -> writeCompactedBelow(value, totals));
                yield new EncodedEvent(key(UPDATE, event.key()), value.end().finish());
            }
            case ShareEvent.Forgotten _ -> new EncodedEvent(key(SNAPSHOT, event.key()), null);
        };
    }

    private static ByteBuffer key(int kind, ShareKey key) {
        return new RecordWriter(kind, false)
                .writeString(key.groupId())
                .writeTopicId(key.topicId())
                .writeInt(key.partition())
                .finish();
    }

    private static void writeRuns(RecordWriter value, List<StoredRun> runs) {
        value.writeArray(runs, (out, run) -> {
            out.writeLong(run.first())
                    .writeLong(run.last())
                    .writeByte(run.state().code())
                    .writeShort(run.deliveries());
            if (run.isDelayed()) {
                out.tagged(DUE_TAG, run.dueMs(), RecordWriter::writeLong);
            }
            run.lock().ifPresent(lock -> out.tagged(LOCK_TAG, lock, ShareEventCodec::writeLock));
            out.end();
        });
    }

    private static void writeLock(RecordWriter out, StoredLock lock) {
        out.writeString(lock.owner())
                .writeLong(lock.untilMs())
                .writeLong(lock.maxRemainingMs())
                .writeByte(lock.extended() ? 1 : 0);
    }

    private static void writeCounts(RecordWriter value, long settledCount, Optional<ShareTotals> totals) {
        if (settledCount != ShareState.UNKNOWN_COUNT) {
            value.tagged(COMPLETED_TAG, (int) settledCount, RecordWriter::writeInt);
        }
        if (totals.isPresent()) {
            value.tagged(
                    TOTALS_TAG,
                    totals.get(),
                    (out, each) -> out.writeLong(each.done()).writeLong(each.failed()));
        }
    }

    private static void writeCompactedBelow(RecordWriter value, ShareTotals totals) {
        totals.compactedBelow().ifPresent(offset -> value.tagged(COMPACTED_TAG, offset, RecordWriter::writeLong));
    }

    @Override
    public Optional<ShareEvent> decode(ByteBuffer key, @Nullable ByteBuffer value) {
        RecordReader reader = new RecordReader(key);
        int kind = reader.readShort();
        if (kind != SNAPSHOT && kind != UPDATE) {
            return Optional.empty();
        }
        ShareKey of = new ShareKey(reader.readString(), reader.readTopicId(), reader.readInt());
        if (value == null) {
            return Optional.of(new ShareEvent.Forgotten(of));
        }
        RecordReader body = new RecordReader(value);
        int version = body.readShort();
        Invariants.check(version == VERSION, "unsupported share state version %d", version);
        body.flexible(true);
        return Optional.of(kind == SNAPSHOT ? snapshot(of, body) : update(of, body));
    }

    private static ShareEvent snapshot(ShareKey key, RecordReader body) {
        int number = body.readInt();
        int stateEpoch = body.readInt();
        int leaderEpoch = body.readInt();
        long startOffset = body.readLong();
        long createdMs = body.readLong();
        long writtenMs = body.readLong();
        Body rest = new Body(body);
        ShareState state = new ShareState(
                stateEpoch,
                leaderEpoch,
                startOffset,
                rest.settledCount,
                rest.runs,
                rest.totals.orElse(ShareTotals.ZERO),
                rest.unlistedOffset,
                0);
        return new ShareEvent.Snapshot(key, number, state, createdMs, writtenMs);
    }

    private static ShareEvent update(ShareKey key, RecordReader body) {
        int number = body.readInt();
        int leaderEpoch = body.readInt();
        long startOffset = body.readLong();
        Body rest = new Body(body);
        return new ShareEvent.Update(key, number, leaderEpoch, startOffset, rest.settledCount, rest.runs, rest.totals);
    }

    private static StoredRun run(RecordReader body) {
        long first = body.readLong();
        long last = body.readLong();
        RecordState state = RecordState.of(body.readByte());
        int deliveries = body.readShort();
        long[] dueMs = {0};
        List<StoredLock> lock = new ArrayList<>(0);
        body.endEachTagged(tag -> {
            switch (tag) {
                case DUE_TAG -> dueMs[0] = body.readLong();
                case LOCK_TAG ->
                    lock.add(new StoredLock(body.readString(), body.readLong(), body.readLong(), body.readByte() != 0));
                default -> {}
            }
        });
        return new StoredRun(
                first, last, state, deliveries, dueMs[0], lock.stream().findFirst());
    }

    /** The runs and tagged fields with which both kinds of value end. */
    private static final class Body {
        private final List<StoredRun> runs;
        private long settledCount = ShareState.UNKNOWN_COUNT;
        private Optional<ShareTotals> totals = Optional.empty();
        private long unlistedOffset = ShareState.ALL_LISTED;

        Body(RecordReader body) {
            runs = new ArrayList<>(body.readArray(ShareEventCodec::run));
            body.endEachTagged(tag -> {
                switch (tag) {
                    case COMPLETED_TAG -> settledCount = body.readInt();
                    case TOTALS_TAG -> totals = Optional.of(new ShareTotals(body.readLong(), body.readLong()));
                    case COMPACTED_TAG ->
                        totals = totals.map(counts -> counts.withCompactedBelow(Optional.of(body.readLong())));
                    case UNLISTED_TAG -> {
                        unlistedOffset = body.readLong();
                        runs.addAll(body.readArray(ShareEventCodec::run));
                    }
                    default -> {}
                }
            });
        }
    }
}
