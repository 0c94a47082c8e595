package io.millrace.feature.queues.state;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.ShareTotals;
import io.millrace.feature.queues.coordinator.StoredRun;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The wire format of inter-broker share state requests. Stateless.
 *
 * <pre>
 *   request:  type 1, group, topic id 16, partition 4, then by type
 *             0 initialize  state epoch 4, start offset 8
 *             1 read        leader epoch 4
 *             2 write       state epoch 4, leader epoch 4, start offset 8, completed count 8, ranges, extension
 *             3 delete
 *             4 read delays  offset 8
 *   response: state epoch 4, leader epoch 4, start offset 8, completed count 8, ranges, extension,
 *             unlisted offset 8, delayed count 8
 *   extension: has totals 1, done 8, failed 8, a due time 8 for each range
 *   ranges:   count 4, for each: first offset 8, last offset 8, state 1, delivery count 2
 * </pre>
 *
 * <p>Version 0.4 ends its messages before the extension, and ignores what follows.
 */
final class ShareStateMessages {
    static final PeerRequest<ShareCommand, ShareState> COMMAND =
            new PeerRequest<>("share-state", 1, new CommandCodec(), new StateCodec());

    private static final int INITIALIZE = 0;
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int DELETE = 3;
    private static final int READ_DELAYS = 4;

    private ShareStateMessages() {}

    private static void writeRuns(DataOutput out, List<StoredRun> runs) throws IOException {
        out.writeInt(runs.size());
        for (StoredRun run : runs) {
            out.writeLong(run.first());
            out.writeLong(run.last());
            out.writeByte(run.state().code());
            out.writeShort(run.deliveries());
        }
    }

    /** The list is not presized, so that a corrupt count cannot exhaust memory. */
    private static List<StoredRun> readRuns(DataInput in) throws IOException {
        int count = in.readInt();
        List<StoredRun> runs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            runs.add(new StoredRun(in.readLong(), in.readLong(), RecordState.of(in.readByte()), in.readShort()));
        }
        return runs;
    }

    private static void writeExtension(DataOutput out, List<StoredRun> runs, Optional<ShareTotals> totals)
            throws IOException {
        out.writeBoolean(totals.isPresent());
        out.writeLong(totals.orElse(ShareTotals.ZERO).done());
        out.writeLong(totals.orElse(ShareTotals.ZERO).failed());
        for (StoredRun run : runs) {
            out.writeLong(run.dueMs());
        }
    }

    /** Adds the due times to the runs, and returns the totals. Only a response without an extension has none. */
    private static Optional<ShareTotals> readExtension(DataInput in, List<StoredRun> runs) throws IOException {
        boolean hasTotals;
        try {
            hasTotals = in.readBoolean();
        } catch (EOFException fromEarlierVersion) {
            return Optional.empty();
        }
        ShareTotals totals = new ShareTotals(in.readLong(), in.readLong());
        for (int i = 0; i < runs.size(); i++) {
            StoredRun run = runs.get(i);
            runs.set(i, new StoredRun(run.first(), run.last(), run.state(), run.deliveries(), in.readLong()));
        }
        return hasTotals ? Optional.of(totals) : Optional.empty();
    }

    private static final class CommandCodec implements PeerCodec<ShareCommand> {
        @Override
        public void write(DataOutput out, ShareCommand command) throws IOException {
            if (command instanceof ShareCommand.Initialize initialize) {
                writeKey(out, INITIALIZE, command.key());
                out.writeInt(initialize.stateEpoch());
                out.writeLong(initialize.startOffset());
            } else if (command instanceof ShareCommand.Read read) {
                writeKey(out, READ, command.key());
                out.writeInt(read.leaderEpoch());
            } else if (command instanceof ShareCommand.Write write) {
                writeKey(out, WRITE, command.key());
                out.writeInt(write.stateEpoch());
                out.writeInt(write.leaderEpoch());
                out.writeLong(write.startOffset());
                out.writeLong(write.completedCount());
                writeRuns(out, write.changes());
                writeExtension(out, write.changes(), write.totals());
            } else if (command instanceof ShareCommand.ReadDelays read) {
                writeKey(out, READ_DELAYS, command.key());
                out.writeLong(read.fromOffset());
            } else {
                writeKey(out, DELETE, command.key());
            }
        }

        private static void writeKey(DataOutput out, int kind, ShareKey key) throws IOException {
            out.writeByte(kind);
            out.writeUTF(key.groupId());
            out.writeLong(key.topicId().mostSignificantBits());
            out.writeLong(key.topicId().leastSignificantBits());
            out.writeInt(key.partition());
        }

        @Override
        public ShareCommand read(DataInput in) throws IOException {
            int kind = in.readByte();
            ShareKey key = new ShareKey(in.readUTF(), new TopicId(in.readLong(), in.readLong()), in.readInt());
            return switch (kind) {
                case INITIALIZE -> new ShareCommand.Initialize(key, in.readInt(), in.readLong());
                case READ -> new ShareCommand.Read(key, in.readInt());
                case WRITE -> {
                    int stateEpoch = in.readInt();
                    int leaderEpoch = in.readInt();
                    long startOffset = in.readLong();
                    long completedCount = in.readLong();
                    List<StoredRun> changes = readRuns(in);
                    Optional<ShareTotals> totals = readExtension(in, changes);
                    yield new ShareCommand.Write(
                            key, stateEpoch, leaderEpoch, startOffset, completedCount, changes, totals);
                }
                case READ_DELAYS -> new ShareCommand.ReadDelays(key, in.readLong());
                case DELETE -> new ShareCommand.Delete(key);
                default -> throw new IOException("unknown share state request type " + kind);
            };
        }
    }

    private static final class StateCodec implements PeerCodec<ShareState> {
        @Override
        public void write(DataOutput out, ShareState state) throws IOException {
            out.writeInt(state.stateEpoch());
            out.writeInt(state.leaderEpoch());
            out.writeLong(state.startOffset());
            out.writeLong(state.settledCount());
            writeRuns(out, state.runs());
            writeExtension(out, state.runs(), Optional.of(state.totals()));
            out.writeLong(state.unlistedOffset());
            out.writeLong(state.delayedCount());
        }

        @Override
        public ShareState read(DataInput in) throws IOException {
            int stateEpoch = in.readInt();
            int leaderEpoch = in.readInt();
            long startOffset = in.readLong();
            long settledCount = in.readLong();
            List<StoredRun> runs = readRuns(in);
            Optional<ShareTotals> totals = readExtension(in, runs);
            return totals.isEmpty()
                    ? new ShareState(stateEpoch, leaderEpoch, startOffset, settledCount, runs)
                    : new ShareState(
                            stateEpoch,
                            leaderEpoch,
                            startOffset,
                            settledCount,
                            runs,
                            totals.get(),
                            in.readLong(),
                            in.readLong());
        }
    }
}
