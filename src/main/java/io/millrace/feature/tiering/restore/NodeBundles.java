package io.millrace.feature.tiering.restore;

import io.millrace.common.PartitionId;
import io.millrace.feature.tiering.format.BackupBundle;
import io.millrace.feature.tiering.format.BackupIndex;
import io.millrace.feature.tiering.format.BackupIndex.Bundle;
import io.millrace.feature.tiering.format.BackupIndex.Entry;
import io.millrace.feature.tiering.format.UnreadableObjectException;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The backup bundles of one broker, as far as the bucket has them. Confined to a thread that may block. */
final class NodeBundles {
    private final Bucket bucket;
    private final int nodeId;
    private final BackupIndex index;
    private final Set<Bundle> missing;

    /** For each entry that lacks a slice, the part before the first missing bundle. */
    private final Map<PartitionId, Entry> truncated = new HashMap<>();

    /** Receives the slices of a partition in order. */
    interface SliceReader {
        void accept(long bundle, BackupBundle.Slice slice) throws IOException;
    }

    NodeBundles(Bucket bucket, int nodeId, BackupIndex index) throws IOException {
        this.bucket = bucket;
        this.nodeId = nodeId;
        this.index = index;
        Map<String, Long> sizes = bucket.sizes(bucket.names().bundles(nodeId));
        this.missing = index.bundles().stream()
                .filter(bundle -> sizes.getOrDefault(key(bundle), -1L) != bundle.sizeBytes())
                .collect(Collectors.toSet());
        if (!missing.isEmpty()) {
            findTruncated();
        }
    }

    /** A missing bundle held nothing of a partition if the other bundles have all its bytes. */
    private void findTruncated() throws IOException {
        Map<PartitionId, Entry> affected = new HashMap<>(index.entries());
        affected.values().removeIf(entry -> firstMissing(entry).isEmpty());
        affected.forEach((key, entry) -> truncated.put(key, Entry.empty(entry.leaderEpoch())));
        Map<PartitionId, Long> foundBytes = new HashMap<>();
        read(affected, (bundle, slice) -> {
            PartitionId key = slice.partition();
            foundBytes.merge(key, (long) slice.batches().length, Long::sum);
            if (bundle
                    < firstMissing(Objects.requireNonNull(affected.get(key)))
                            .orElseThrow()
                            .sequence()) {
                truncated.computeIfPresent(key, (same, before) -> before.with(bundle, slice));
            }
        });
        affected.forEach((key, entry) -> {
            if (foundBytes.getOrDefault(key, 0L) == entry.sizeBytes()) {
                truncated.remove(key);
            }
        });
    }

    private Optional<Bundle> firstMissing(Entry entry) {
        return missing.stream()
                .filter(bundle -> entry.covers(bundle.sequence()))
                .min(Comparator.comparingLong(Bundle::sequence));
    }

    /** The backup of a partition as it was written. */
    Optional<Backup> written(PartitionId key) {
        return Optional.ofNullable(index.entries().get(key)).map(entry -> new Backup.Bundled(nodeId, entry));
    }

    /** The part of a backup that can be read; reports the rest. */
    Backup readable(PartitionId key, Backup.Bundled backup, Consumer<String> losses) {
        Entry part = truncated.get(key);
        if (part == null) {
            return backup;
        }
        losses.accept(StoredBackups.loss(
                part.endOffset(),
                backup.endOffset(),
                key(firstMissing(backup.entry()).orElseThrow())));
        return new Backup.Bundled(nodeId, part);
    }

    /** Reads each bundle once that the entries cover. */
    void read(Map<PartitionId, Entry> wanted, SliceReader reader) throws IOException {
        for (Bundle bundle : index.bundles()) {
            long sequence = bundle.sequence();
            if (missing.contains(bundle) || wanted.values().stream().noneMatch(entry -> entry.covers(sequence))) {
                continue;
            }
            for (BackupBundle.Slice slice : read(bundle).slices()) {
                Entry entry = wanted.get(slice.partition());
                if (entry != null && entry.covers(sequence)) {
                    reader.accept(sequence, slice);
                }
            }
        }
    }

    private BackupBundle read(Bundle bundle) throws IOException {
        try {
            BackupBundle content = BackupBundle.of(bucket.read(key(bundle)));
            if (content.sequence() != bundle.sequence()) {
                throw Bucket.corrupt(key(bundle), "it contains a different bundle");
            }
            return content;
        } catch (UnreadableObjectException corrupt) {
            throw Bucket.corrupt(key(bundle), String.valueOf(corrupt.getMessage()));
        }
    }

    private String key(Bundle bundle) {
        return bucket.names().bundle(nodeId, bundle);
    }
}
