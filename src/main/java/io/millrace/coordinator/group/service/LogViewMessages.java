package io.millrace.coordinator.group.service;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.monitor.LogView;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The RPC with which a coordinator queries partition leaders for the state of their logs at the groups' committed
 * offsets.
 *
 * <pre>
 *  request:  count int32, then topic UTF, partition int32, offset int64
 *  response: count int32, then known bool and, if so, log start, last stable, high watermark int64, unread bool and, if so,
 *            timestamp int64, expiry optional int64, spare bytes optional int64
 * </pre>
 */
final class LogViewMessages {
    /** Requests only the start and end offsets of the log. */
    static final long NO_OFFSET = -1;

    private static final int MAX_OFFSETS = 1_000_000;

    static final PeerRequest<List<PartitionOffset>, List<Optional<LogView>>> KIND =
            new PeerRequest<>("group-log-views", 1, new RequestCodec(), new ResponseCodec());

    private LogViewMessages() {}

    /** An offset in a partition. */
    record PartitionOffset(TopicPartition partition, long offset) {}

    static int count(DataInput in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > MAX_OFFSETS) {
            throw new IOException("invalid partition count " + count);
        }
        return count;
    }

    private static final class RequestCodec implements PeerCodec<List<PartitionOffset>> {
        @Override
        public void write(DataOutput out, List<PartitionOffset> places) throws IOException {
            out.writeInt(places.size());
            for (PartitionOffset place : places) {
                out.writeUTF(place.partition().topic());
                out.writeInt(place.partition().partition());
                out.writeLong(place.offset());
            }
        }

        @Override
        public List<PartitionOffset> read(DataInput in) throws IOException {
            List<PartitionOffset> places = new ArrayList<>();
            for (int left = count(in); left > 0; left--) {
                places.add(new PartitionOffset(new TopicPartition(in.readUTF(), in.readInt()), in.readLong()));
            }
            return places;
        }
    }

    private static final class ResponseCodec implements PeerCodec<List<Optional<LogView>>> {
        @Override
        public void write(DataOutput out, List<Optional<LogView>> views) throws IOException {
            out.writeInt(views.size());
            for (Optional<LogView> view : views) {
                out.writeBoolean(view.isPresent());
                if (view.isPresent()) {
                    write(out, view.get());
                }
            }
        }

        private static void write(DataOutput out, LogView view) throws IOException {
            out.writeLong(view.logStartOffset());
            out.writeLong(view.lastStableOffset());
            out.writeLong(view.highWatermark());
            out.writeBoolean(view.firstUnconsumed().isPresent());
            if (view.firstUnconsumed().isPresent()) {
                LogView.FirstUnconsumed unread = view.firstUnconsumed().get();
                out.writeLong(unread.timestampMs());
                writeOptional(out, unread.expiresMs());
                writeOptional(out, unread.spareBytes());
            }
        }

        @Override
        public List<Optional<LogView>> read(DataInput in) throws IOException {
            List<Optional<LogView>> views = new ArrayList<>();
            for (int left = count(in); left > 0; left--) {
                views.add(in.readBoolean() ? Optional.of(readView(in)) : Optional.empty());
            }
            return views;
        }

        private static LogView readView(DataInput in) throws IOException {
            return new LogView(
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readBoolean()
                            ? Optional.of(
                                    new LogView.FirstUnconsumed(in.readLong(), readOptional(in), readOptional(in)))
                            : Optional.empty());
        }

        private static void writeOptional(DataOutput out, Optional<Long> value) throws IOException {
            out.writeBoolean(value.isPresent());
            if (value.isPresent()) {
                out.writeLong(value.get());
            }
        }

        private static Optional<Long> readOptional(DataInput in) throws IOException {
            return in.readBoolean() ? Optional.of(in.readLong()) : Optional.empty();
        }
    }
}
