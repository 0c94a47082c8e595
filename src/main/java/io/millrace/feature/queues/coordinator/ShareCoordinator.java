package io.millrace.feature.queues.coordinator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.millrace.common.Invariants;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.file.Pages;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.TimerKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The share coordinator for one partition of {@code __share_group_state}. Persists the delivery state of share groups,
 * handles {@link ShareCommand}s from partition leaders, and fences stale leaders. Owned by the shard's worker.
 */
public final class ShareCoordinator implements Coordinator<ShareEvent> {
    /** The part of {@code heap.shares.max.bytes} that is reserved for the sessions and records of existing share partitions. */
    public static final int RESERVED_PERCENT = 50;

    /** The size of a share partition without its group ID and runs. */
    private static final int SHARE_BYTES = 240;

    /** The delayed runs that a snapshot lists, so that its cost does not depend on their number. */
    private static final int LISTED_DELAYS = 1_000;

    private final int updatesPerSnapshot;
    private final Pages pages;
    private final HeapShare heap;
    private long heapBytes;
    private final Map<ShareKey, StoredShare> shares = new LinkedHashMap<>();

    /**
     * Creates an empty state machine.
     *
     * @param updatesPerSnapshot the number of update records between two snapshots of a partition
     */
    public ShareCoordinator(int updatesPerSnapshot, CoordinatorHeap nodeHeap, Pages pages) {
        this.pages = pages;
        this.heap = nodeHeap.open();
        this.updatesPerSnapshot = updatesPerSnapshot;
    }

    @Override
    public <R> Decision<ShareEvent> decide(Command<R> command, ReplyToken<R> replyTo, long nowMs) {
        if (command instanceof Checkpoint checkpoint) {
            @SuppressWarnings("unchecked") // A Checkpoint always has this reply type.
            ReplyToken<Checkpoint.Reply> to = (ReplyToken<Checkpoint.Reply>) replyTo;
            return write(checkpoint, to, nowMs);
        }
        if (command instanceof ListArchiving) {
            @SuppressWarnings("unchecked") // A ListArchiving always has this reply type.
            ReplyToken<List<ShareKey>> to = (ReplyToken<List<ShareKey>>) replyTo;
            return listArchiving(to, nowMs);
        }
        Invariants.check(command instanceof ShareCommand, "not a share group command: %s", command);
        @SuppressWarnings("unchecked") // Every ShareCommand has this reply type.
        ReplyToken<ShareState> to = (ReplyToken<ShareState>) replyTo;
        DecisionBuilder<ShareEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        switch ((ShareCommand) command) {
            case ShareCommand.Initialize initialize -> initialize(initialize, to, decisionBuilder);
            case ShareCommand.Read read -> read(read, to, decisionBuilder);
            case ShareCommand.ReadDelays read ->
                admit(read.key(), ShareCommand.ANY_EPOCH, ShareCommand.ANY_EPOCH, to, decisionBuilder)
                        .ifPresent(share -> decisionBuilder.respond(to, share.delaysFrom(read.fromOffset())));
            case ShareCommand.ReadPage read ->
                admit(read.key(), ShareCommand.ANY_EPOCH, ShareCommand.ANY_EPOCH, to, decisionBuilder)
                        .ifPresent(share -> decisionBuilder.respond(to, share.pageFrom(read.fromOffset())));
            case ShareCommand.Write write -> write(write, to, decisionBuilder);
            case ShareCommand.Delete delete -> delete(delete, to, decisionBuilder);
        }
        return decisionBuilder.build();
    }

    private Decision<ShareEvent> listArchiving(ReplyToken<List<ShareKey>> to, long nowMs) {
        DecisionBuilder<ShareEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        decisionBuilder.respond(
                to,
                shares.entrySet().stream()
                        .filter(share -> share.getValue().hasArchiving())
                        .map(Map.Entry::getKey)
                        .toList());
        return decisionBuilder.build();
    }

    private void initialize(
            ShareCommand.Initialize command, ReplyToken<ShareState> to, DecisionBuilder<ShareEvent> decisionBuilder) {
        Optional<StoredShare> known = find(command.key());
        if (known.isPresent() && isOlder(command.stateEpoch(), known.get().stateEpoch())) {
            decisionBuilder.reject(
                    to, Reason.FENCED_STATE_EPOCH, fenced(command.key(), command.stateEpoch(), known.get()));
            return;
        }
        if (known.isPresent()
                && (command.startOffset() == ShareState.UNSET || command.stateEpoch() == ShareCommand.ANY_EPOCH)) {
            decisionBuilder.respond(to, known.get().summary()); // A duplicate request; keep the progress made since.
            return;
        }
        if (known.isEmpty() && !heap.admits(CoordinatorHeap.Growth.NEW, emptyHeapBytes(command.key()))) {
            decisionBuilder.reject(
                    to,
                    heap.reject(
                            Reason.POLICY_VIOLATION,
                            "create share partitions for group " + command.key().groupId()));
            return;
        }
        ShareState state = new ShareState(
                Math.max(0, command.stateEpoch()), ShareCommand.ANY_EPOCH, command.startOffset(), 0, List.of());
        int number = known.map(share -> share.snapshotNumber() + 1).orElse(0);
        decisionBuilder.emit(new ShareEvent.Snapshot(
                command.key(), number, state, decisionBuilder.nowMs(), decisionBuilder.nowMs()));
        decisionBuilder.respond(to, state);
    }

    private void read(
            ShareCommand.Read command, ReplyToken<ShareState> to, DecisionBuilder<ShareEvent> decisionBuilder) {
        Optional<StoredShare> share =
                admit(command.key(), command.leaderEpoch(), ShareCommand.ANY_EPOCH, to, decisionBuilder);
        share.ifPresent(known -> {
            ShareState state = known.state(LISTED_DELAYS, known.delayedCount(decisionBuilder.nowMs()));
            if (command.leaderEpoch() > known.leaderEpoch()) {
                decisionBuilder.emit(new ShareEvent.Update(
                        command.key(),
                        known.snapshotNumber(),
                        command.leaderEpoch(),
                        state.startOffset(),
                        state.settledCount(),
                        List.of()));
            }
            decisionBuilder.respond(to, state);
        });
    }

    private void write(
            ShareCommand.Write command, ReplyToken<ShareState> to, DecisionBuilder<ShareEvent> decisionBuilder) {
        admit(command.key(), command.leaderEpoch(), command.stateEpoch(), to, decisionBuilder)
                .ifPresent(share -> {
                    decisionBuilder.emit(new ShareEvent.Update(
                            command.key(),
                            share.snapshotNumber(),
                            command.leaderEpoch(),
                            command.startOffset(),
                            command.completedCount(),
                            command.changes(),
                            command.totals()));
                    if (share.updatesSinceSnapshot() >= updatesPerSnapshot) {
                        snapshot(command.key(), share, decisionBuilder);
                    }
                    decisionBuilder.respond(to, share.summary());
                });
    }

    private Decision<ShareEvent> write(Checkpoint checkpoint, ReplyToken<Checkpoint.Reply> to, long nowMs) {
        DecisionBuilder<ShareEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        List<ShareKey> due = shares.entrySet().stream()
                .takeWhile(share -> !share.getValue().isWrittenIn(checkpoint.round()))
                .limit(checkpoint.limit() + 1L)
                .map(Map.Entry::getKey)
                .toList();
        boolean more = due.size() > checkpoint.limit();
        for (ShareKey key : due.subList(0, Math.min(due.size(), checkpoint.limit()))) {
            StoredShare share = find(key).orElseThrow();
            share.writtenIn(
                    checkpoint.round(),
                    share.isBegunIn(checkpoint.round())
                            ? rewriteDelays(key, share, decisionBuilder)
                            : snapshot(key, share, decisionBuilder));
            if (!share.isWrittenIn(checkpoint.round())) {
                more = true;
                break;
            }
            // Moved to the end, so that the next slice does not scan what is written.
            shares.remove(key);
            shares.put(key, share);
        }
        decisionBuilder.respond(to, new Checkpoint.Reply(more));
        return decisionBuilder.build();
    }

    /** Writes the state of a partition. Returns the offset from which its delays are still only in earlier records. */
    @CanIgnoreReturnValue
    private long snapshot(ShareKey key, StoredShare share, DecisionBuilder<ShareEvent> decisionBuilder) {
        ShareState state = share.state(LISTED_DELAYS, 0);
        decisionBuilder.emit(new ShareEvent.Snapshot(
                key, share.snapshotNumber() + 1, state, share.createdMs(), decisionBuilder.nowMs()));
        return state.unlistedOffset();
    }

    /** Repeats the next delays in an update that changes nothing. Returns the offset at which to continue. */
    private static long rewriteDelays(ShareKey key, StoredShare share, DecisionBuilder<ShareEvent> decisionBuilder) {
        ShareState page = share.delaysFrom(share.checkpointOffset());
        decisionBuilder.emit(new ShareEvent.Update(
                key, share.snapshotNumber(), page.leaderEpoch(), page.startOffset(), page.settledCount(), page.runs()));
        return page.unlistedOffset();
    }

    private void delete(
            ShareCommand.Delete command, ReplyToken<ShareState> to, DecisionBuilder<ShareEvent> decisionBuilder) {
        if (find(command.key()).isPresent()) {
            decisionBuilder.emit(new ShareEvent.Forgotten(command.key()));
        }
        decisionBuilder.respond(to, new ShareState(0, ShareCommand.ANY_EPOCH, ShareState.UNSET, 0, List.of()));
    }

    /** Returns the state if the sender may read or change it. Otherwise fails the command. */
    private Optional<StoredShare> admit(
            ShareKey key,
            int leaderEpoch,
            int stateEpoch,
            ReplyToken<ShareState> to,
            DecisionBuilder<ShareEvent> decisionBuilder) {
        Optional<StoredShare> share = find(key);
        if (share.isEmpty()) {
            decisionBuilder.reject(to, Reason.INVALID_REQUEST, "Share partition " + key + " is not initialized.");
        } else if (isOlder(leaderEpoch, share.get().leaderEpoch())) {
            decisionBuilder.reject(
                    to,
                    Reason.FENCED_LEADER_EPOCH,
                    "Leader epoch " + leaderEpoch + " for share partition " + key
                            + " is fenced. The current leader epoch is "
                            + share.get().leaderEpoch() + ".");
            return Optional.empty();
        } else if (isOlder(stateEpoch, share.get().stateEpoch())) {
            decisionBuilder.reject(to, Reason.FENCED_STATE_EPOCH, fenced(key, stateEpoch, share.get()));
            return Optional.empty();
        }
        return share;
    }

    private static boolean isOlder(int epoch, int known) {
        return epoch != ShareCommand.ANY_EPOCH && epoch < known;
    }

    private static String fenced(ShareKey key, int stateEpoch, StoredShare share) {
        return "The start offset of share partition " + key + " was reset. The current state epoch is "
                + share.stateEpoch() + ", but the request has " + stateEpoch + ".";
    }

    private Optional<StoredShare> find(ShareKey key) {
        return Optional.ofNullable(shares.get(key));
    }

    @Override
    public Decision<ShareEvent> onTimer(TimerKey timer, long nowMs) {
        throw new IllegalStateException("unexpected timer in the share coordinator: " + timer);
    }

    @Override
    public void apply(ShareEvent event) {
        heapBytes -= heapBytes(event.key());
        switch (event) {
            case ShareEvent.Snapshot snapshot ->
                shares.computeIfAbsent(snapshot.key(), key -> new StoredShare(pages))
                        .reset(snapshot);
            case ShareEvent.Update update -> {
                // An update without a preceding snapshot is a leftover from a log whose beginning was deleted.
                find(update.key()).ifPresent(share -> share.update(update));
            }
            case ShareEvent.Forgotten _ ->
                Optional.ofNullable(shares.remove(event.key())).ifPresent(StoredShare::close);
        }
        heapBytes += heapBytes(event.key());
        heap.resize(heapBytes);
    }

    private long heapBytes(ShareKey key) {
        StoredShare share = shares.get(key);
        return share == null ? 0 : emptyHeapBytes(key) + share.heapBytes();
    }

    private static long emptyHeapBytes(ShareKey key) {
        return SHARE_BYTES + HeapSizes.of(key.groupId());
    }

    @Override
    public void onUnloaded() {
        heap.release();
        shares.values().forEach(StoredShare::close);
    }

    @Override
    public Decision<ShareEvent> onLoaded(long nowMs) {
        heap.onLoaded();
        return new DecisionBuilder<>(nowMs, this::apply).build();
    }
}
