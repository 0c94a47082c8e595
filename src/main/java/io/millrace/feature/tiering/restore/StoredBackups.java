package io.millrace.feature.tiering.restore;

import io.millrace.common.PartitionId;
import io.millrace.feature.tiering.backup.NodeIndexes;
import io.millrace.feature.tiering.format.BackupIndex;
import io.millrace.feature.tiering.format.LogBackup;
import io.millrace.feature.tiering.format.LogBackup.Part;
import io.millrace.feature.tiering.format.ObjectChecksums;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.format.UnreadableObjectException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The backups of compacted partitions in both formats, which an upgrade from 0.1 leaves side by side. Confined to a thread that may block. */
final class StoredBackups {
    private final Bucket bucket;
    private final Map<Integer, NodeBundles> nodes = new TreeMap<>();
    private final NavigableMap<String, Long> pieceSizes;

    StoredBackups(Bucket bucket) throws IOException {
        this.bucket = bucket;
        this.pieceSizes = bucket.sizes(bucket.names().backups());
        for (Map.Entry<Integer, String> newest : NodeIndexes.newest(
                        bucket.sizes(bucket.names().indexes()).keySet())
                .entrySet()) {
            try {
                BackupIndex index = BackupIndex.of(bucket.read(newest.getValue()));
                nodes.put(newest.getKey(), new NodeBundles(bucket, newest.getKey(), index));
            } catch (UnreadableObjectException corrupt) {
                throw Bucket.corrupt(newest.getValue(), String.valueOf(corrupt.getMessage()));
            }
        }
    }

    /** The newest backup of a partition, up to its first missing object; the offsets from there on are reported. */
    Optional<Backup> newest(PartitionId key, Consumer<String> losses) throws IOException {
        List<Backup> candidates = new ArrayList<>();
        nodes.values().forEach(node -> node.written(key).ifPresent(candidates::add));
        pieces(key).ifPresent(candidates::add);
        // Of two equal backups the first one is taken: the pieces may already be partly deleted.
        return candidates.stream()
                .max(Comparator.comparingInt(Backup::leaderEpoch).thenComparingLong(Backup::endOffset))
                .map(backup -> switch (backup) {
                    case Backup.Bundled bundled -> node(bundled.nodeId()).readable(key, bundled, losses);
                    case Backup.PerPartition pieces -> readable(pieces, losses);
                });
    }

    private Optional<Backup> pieces(PartitionId key) throws IOException {
        String folder = bucket.names().backups(key);
        Optional<String> list =
                pieceSizes.subMap(folder, true, folder + Character.MAX_VALUE, false).descendingKeySet().stream()
                        .filter(name -> name.endsWith(".list"))
                        .findFirst();
        if (list.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Backup.PerPartition(
                    ObjectNames.leaderEpochOf(list.get().substring(folder.length())),
                    folder,
                    LogBackup.of(bucket.read(list.get())).parts()));
        } catch (UnreadableObjectException corrupt) {
            throw Bucket.corrupt(list.get(), String.valueOf(corrupt.getMessage()));
        }
    }

    private Backup readable(Backup.PerPartition backup, Consumer<String> losses) {
        List<Part> present = backup.parts().stream()
                .takeWhile(piece -> pieceSizes.getOrDefault(key(backup, piece), -1L) == piece.sizeBytes())
                .toList();
        if (present.size() < backup.parts().size()) {
            Part lost = backup.parts().get(present.size());
            losses.accept(loss(lost.baseOffset(), backup.endOffset(), key(backup, lost)));
        }
        return new Backup.PerPartition(backup.leaderEpoch(), backup.folder(), present);
    }

    static String loss(long fromOffset, long endOffset, String key) {
        return "offsets " + fromOffset + " to " + (endOffset - 1) + ": object " + key
                + " is missing or has the wrong size";
    }

    /** Writes the records of backups to their logs. */
    void download(Map<PartitionId, RestoredLog> logs) throws IOException {
        Map<Integer, Map<PartitionId, BackupIndex.Entry>> byNode = new TreeMap<>();
        for (Map.Entry<PartitionId, RestoredLog> log : logs.entrySet()) {
            switch (log.getValue().backup()) {
                case Backup.Bundled bundled ->
                    byNode.computeIfAbsent(bundled.nodeId(), first -> new HashMap<>())
                            .put(log.getKey(), bundled.entry());
                case Backup.PerPartition pieces -> download(pieces, log.getValue());
            }
        }
        for (Map.Entry<Integer, Map<PartitionId, BackupIndex.Entry>> wanted : byNode.entrySet()) {
            node(wanted.getKey())
                    .read(
                            wanted.getValue(),
                            (bundle, slice) -> Objects.requireNonNull(logs.get(slice.partition()))
                                    .append(slice.baseOffset(), slice.batches()));
        }
    }

    private void download(Backup.PerPartition backup, RestoredLog log) throws IOException {
        for (Part piece : backup.parts()) {
            byte[] batches = bucket.read(key(backup, piece));
            if (batches.length != piece.sizeBytes() || !ObjectChecksums.matches(piece.crc(), batches, batches.length)) {
                throw Bucket.corrupt(key(backup, piece), "checksum mismatch (the object was modified or is corrupt)");
            }
            log.append(piece.baseOffset(), batches);
        }
    }

    private NodeBundles node(int nodeId) {
        return Objects.requireNonNull(nodes.get(nodeId));
    }

    private static String key(Backup.PerPartition backup, Part piece) {
        return backup.folder() + ObjectNames.part(piece);
    }
}
