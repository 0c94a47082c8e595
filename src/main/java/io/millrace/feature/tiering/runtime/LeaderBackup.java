package io.millrace.feature.tiering.runtime;

import io.millrace.common.PartitionId;

import io.millrace.partition.HostedPartition;
import io.millrace.feature.tiering.format.LogBackup;
import io.millrace.feature.tiering.format.LogBackup.Piece;
import io.millrace.feature.tiering.format.ObjectChecksums;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.backup.BundleBackups;
import io.millrace.feature.tiering.backup.CommittedLog;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Backs up one compacted log or {@code __share_group_state} partition from its leader to remote storage. A full backup
 * is extended incrementally until it is much larger than the log, and then a new full backup is taken. Local data never
 * depends on it.
 *
 * <p>Used only during a rolling upgrade, while some brokers do not support {@link BundleBackups}.
 *
 * <p>Each leader epoch starts with a full backup, and a leader deletes only objects from its own epoch or earlier ones.
 * So the objects in the newest manifest are never deleted. Confined to the context of {@link Backups}; runs one round
 * at a time.
 */
final class LeaderBackup {
    private static final int PIECE_BYTES = 4 << 20;

    /** The number of parts, beyond twice what the log size requires, that triggers a new full backup. */
    private static final int MOST_SMALL = 100;

    private final HostedPartition hosted;
    private final PartitionId key;
    private final TieringContext tools;

    /** Objects of superseded manifests, waiting to be deleted. */
    private final Set<String> over = new HashSet<>();

    private int term = -1;
    private LogBackup pieces = LogBackup.EMPTY;
    private String list = "";

    /** Increases with each manifest of a leader epoch, even across broker restarts. */
    private long sequence;

    private long next;

    /** The offset that a new backup must reach before it may replace the previous full backup. */
    private long wholeEnd;

    private long listedEnd;
    private long lastReadMs;

    LeaderBackup(HostedPartition hosted, TieringContext tools) {
        this.hosted = hosted;
        this.key =
                new PartitionId(hosted.topicId(), hosted.topicPartition().partition());
        this.tools = tools;
    }

    /** Uploads new records and writes a manifest that includes them. */
    Future<Void> round() {
        Optional<CommittedLog> committed = CommittedLog.of(hosted);
        if (committed.isEmpty()) {
            term = -1;
            return Future.succeededFuture();
        }
        CommittedLog log = committed.get();
        Future<Void> ready = log.leaderEpoch() != term || (next < log.endOffset() && isWorn())
                ? begin(log.leaderEpoch(), log.endOffset())
                : Future.succeededFuture();
        return ready.compose(begun -> copyTo(log)).compose(copied -> conclude()).compose(listed -> deleteOver());
    }

    /**
     * Returns whether a new full backup is needed, because there are too many parts or because compaction may have
     * removed a tombstone before it was backed up.
     */
    private boolean isWorn() {
        long fitting = hosted.log().sizeBytes() / PIECE_BYTES;
        boolean late =
                tools.clock().monotonicMs() - lastReadMs > hosted.log().config().deleteRetentionMs();
        return late || pieces.pieces().size() > MOST_SMALL + 2 * fitting;
    }

    /**
     * Starts a full backup. Objects from this leader epoch or earlier ones become obsolete once its manifest is
     * written.
     */
    private Future<Void> begin(int leaderEpoch, long end) {
        return names("", new HashSet<>()).map(names -> {
            over.clear();
            names.stream()
                    .filter(name -> ObjectNames.termOf(name) >= 0 && ObjectNames.termOf(name) <= leaderEpoch)
                    .forEach(over::add);
            sequence = over.stream()
                    .filter(name -> name.endsWith(".list") && ObjectNames.termOf(name) == leaderEpoch)
                    .mapToLong(ObjectNames::sequenceOf)
                    .max()
                    .orElse(0);
            term = leaderEpoch;
            pieces = LogBackup.EMPTY;
            list = "";
            next = hosted.log().logStartOffset();
            wholeEnd = end;
            listedEnd = -1;
            return null;
        });
    }

    private Future<Set<String>> names(String from, Set<String> before) {
        String folder = tools.store().backups(key);
        return tools.store().ask(store -> store.list(folder, from)).compose(page -> {
            page.objects().forEach(object -> before.add(object.key().substring(folder.length())));
            return page.next().isEmpty() ? Future.succeededFuture(before) : names(page.next(), before);
        });
    }

    private Future<Void> copyTo(CommittedLog log) {
        long readMs = tools.clock().monotonicMs();
        if (next >= log.endOffset()) {
            lastReadMs = readMs;
            return Future.succeededFuture();
        }
        return tools.files().run(() -> log.read(next, PIECE_BYTES)).compose(read -> {
            if (read.isEmpty()) {
                next = log.endOffset(); // Compaction has removed the remaining records.
                return Future.succeededFuture();
            }
            byte[] batches = read.get().batches();
            Piece piece = new Piece(
                    read.get().baseOffset(),
                    read.get().endOffset(),
                    term,
                    tools.random().nextLong(),
                    batches.length,
                    OptionalInt.of(ObjectChecksums.of(batches, batches.length)));
            String name = tools.store().backups(key) + ObjectNames.piece(piece);
            Buffer bytes = Buffer.buffer(batches);
            return tools.store().ask(store -> store.put(name, bytes)).compose(done -> {
                pieces = pieces.with(piece);
                next = piece.endOffset();
                return copyTo(log);
            });
        });
    }

    private Future<Void> conclude() {
        if (next == listedEnd || next < wholeEnd) {
            return Future.succeededFuture();
        }
        String name = ObjectNames.backup(term, ++sequence, tools.random().nextLong());
        String before = list;
        long end = next;
        return tools.store()
                .ask(store -> store.put(tools.store().backups(key) + name, Buffer.buffer(pieces.toBytes())))
                .onSuccess(written -> {
                    list = name;
                    listedEnd = end;
                    if (!before.isEmpty()) {
                        over.add(before);
                    }
                })
                .mapEmpty();
    }

    private Future<Void> deleteOver() {
        Future<Void> deleted = Future.succeededFuture();
        if (list.isEmpty() || !tools.mayDelete().getAsBoolean()) {
            return deleted;
        }
        for (String name : List.copyOf(over)) {
            String object = tools.store().backups(key) + name;
            deleted = deleted.compose(before -> tools.store().ask(store -> store.delete(object)))
                    .onSuccess(gone -> over.remove(name));
        }
        return deleted;
    }
}
