package io.millrace.feature.tiering.format;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The backups that one broker holds in its {@link BackupBundle}s. A restore reads the newest index of every broker and
 * takes, for each partition, the entry with the highest leader epoch. Immutable.
 *
 * <pre>
 *   "MRTX", version 1
 *   count 4, bundles: sequence 8, random 8, size 4
 *   count 4, entries: topic id 16, partition 4, leader epoch 4, first bundle 8, last bundle 8, end offset 8, size 8
 * </pre>
 *
 * @param bundles in the order of their sequence numbers
 */
public record BackupIndex(List<Bundle> bundles, Map<PartitionId, Entry> entries) {
    public static final BackupIndex EMPTY = new BackupIndex(List.of(), Map.of());

    private static final String MAGIC = "MRTX";
    private static final int VERSION = 1;

    public BackupIndex {
        bundles = List.copyOf(bundles);
        entries = Map.copyOf(entries);
    }

    /** Identifies a bundle object. */
    public record Bundle(long sequence, long random, int sizeBytes) {}

    /**
     * The backup of a partition: its slices in the bundles from {@code firstBundle} to {@code lastBundle}, both inclusive.
     *
     * @param endOffset of the last slice, exclusive; 0 without slices
     * @param sizeBytes of the batches in all slices
     */
    public record Entry(int leaderEpoch, long firstBundle, long lastBundle, long endOffset, long sizeBytes) {
        public static Entry empty(int leaderEpoch) {
            return new Entry(leaderEpoch, 0, -1, 0, 0);
        }

        public boolean covers(long bundle) {
            return bundle >= firstBundle && bundle <= lastBundle;
        }

        /** Returns this entry with the slice appended. */
        public Entry with(long bundle, BackupBundle.Slice slice) {
            return new Entry(
                    leaderEpoch,
                    sizeBytes == 0 ? bundle : firstBundle,
                    bundle,
                    slice.endOffset(),
                    sizeBytes + slice.batches().length);
        }
    }

    public byte[] toBytes() {
        return FramedBytes.write(MAGIC, VERSION, out -> {
            out.writeInt(bundles.size());
            for (Bundle bundle : bundles) {
                out.writeLong(bundle.sequence());
                out.writeLong(bundle.random());
                out.writeInt(bundle.sizeBytes());
            }
            out.writeInt(entries.size());
            for (Map.Entry<PartitionId, Entry> partition : entries.entrySet()) {
                Entry entry = partition.getValue();
                writeKey(out, partition.getKey());
                out.writeInt(entry.leaderEpoch());
                out.writeLong(entry.firstBundle());
                out.writeLong(entry.lastBundle());
                out.writeLong(entry.endOffset());
                out.writeLong(entry.sizeBytes());
            }
        });
    }

    /** Parses the output of {@link #toBytes}. */
    public static BackupIndex of(byte[] bytes) throws UnreadableObjectException {
        return FramedBytes.read(MAGIC, VERSION, bytes, in -> {
            List<Bundle> bundles = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                bundles.add(new Bundle(in.readLong(), in.readLong(), in.readInt()));
            }
            Map<PartitionId, Entry> entries = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                entries.put(
                        readKey(in),
                        new Entry(in.readInt(), in.readLong(), in.readLong(), in.readLong(), in.readLong()));
            }
            return new BackupIndex(bundles, entries);
        });
    }

    static void writeKey(DataOutputStream out, PartitionId key) throws IOException {
        out.writeLong(key.topicId().mostSignificantBits());
        out.writeLong(key.topicId().leastSignificantBits());
        out.writeInt(key.partition());
    }

    static PartitionId readKey(DataInputStream in) throws IOException {
        return new PartitionId(new TopicId(in.readLong(), in.readLong()), in.readInt());
    }
}
