package io.millrace.feature.queues.coordinator;

import io.millrace.common.Invariants;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.EventCodec;
import io.millrace.coordinator.RecordReader;
import io.millrace.coordinator.RecordWriter;
import java.nio.ByteBuffer;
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
 * <p>Stateless.
 */
public final class ShareEventCodec implements EventCodec<ShareEvent> {
    private static final int SNAPSHOT = 0;
    private static final int UPDATE = 1;
    private static final int VERSION = 0;

    @Override
    public EncodedEvent encode(ShareEvent event) {
        if (event instanceof ShareEvent.Snapshot snapshot) {
            ShareState state = snapshot.state();
            RecordWriter value = new RecordWriter(VERSION, true)
                    .writeInt(snapshot.number())
                    .writeInt(state.stateEpoch())
                    .writeInt(state.leaderEpoch())
                    .writeLong(state.startOffset())
                    .writeLong(snapshot.createdMs())
                    .writeLong(snapshot.writtenMs());
            return new EncodedEvent(key(SNAPSHOT, event.key()), end(value, state.runs(), state.settledCount()));
        }
        if (event instanceof ShareEvent.Update update) {
            RecordWriter value = new RecordWriter(VERSION, true)
                    .writeInt(update.number())
                    .writeInt(update.leaderEpoch())
                    .writeLong(update.startOffset());
            return new EncodedEvent(key(UPDATE, event.key()), end(value, update.changes(), update.settledCount()));
        }
        return new EncodedEvent(key(SNAPSHOT, event.key()), null);
    }

    private static ByteBuffer key(int kind, ShareKey key) {
        return new RecordWriter(kind, false)
                .writeString(key.groupId())
                .writeTopicId(key.topicId())
                .writeInt(key.partition())
                .finish();
    }

    private static ByteBuffer end(RecordWriter value, List<StoredRun> runs, long settledCount) {
        value.writeArray(
                runs,
                (out, run) -> out.writeLong(run.first())
                        .writeLong(run.last())
                        .writeByte(run.state().code())
                        .writeShort(run.deliveries())
                        .end());
        return (settledCount == ShareState.UNKNOWN_COUNT
                        ? value.end()
                        : value.endTagged((int) settledCount, RecordWriter::writeInt))
                .finish();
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
        List<StoredRun> runs = body.readArray(ShareEventCodec::run);
        ShareState state = new ShareState(stateEpoch, leaderEpoch, startOffset, settled(body), runs);
        return new ShareEvent.Snapshot(key, number, state, createdMs, writtenMs);
    }

    private static ShareEvent update(ShareKey key, RecordReader body) {
        int number = body.readInt();
        int leaderEpoch = body.readInt();
        long startOffset = body.readLong();
        List<StoredRun> changes = body.readArray(ShareEventCodec::run);
        return new ShareEvent.Update(key, number, leaderEpoch, startOffset, settled(body), changes);
    }

    private static StoredRun run(RecordReader body) {
        StoredRun run =
                new StoredRun(body.readLong(), body.readLong(), RecordState.of(body.readByte()), body.readShort());
        body.end();
        return run;
    }

    private static long settled(RecordReader body) {
        return body.endTagged(RecordReader::readInt).orElse((int) ShareState.UNKNOWN_COUNT);
    }
}
