package io.millrace.feature.queues.http.dlq;

import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.http.dlq.ResolvedDeadLetters.Mark;
import io.millrace.feature.queues.state.ShareStateStore;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Tracks which DLQ records are resolved, in the state of a share group without members: redriven records are accepted
 * and discarded records are rejected. The group's lag is therefore the number of unresolved records, also in Kafka's
 * tools. Updates run sequentially on the broker that resolves records; any broker may read.
 */
public final class DeadLetterLedger {
    /** The share group that stores the state. */
    public static final String GROUP = InternalGroups.RESOLVED_DEAD_LETTERS;

    private final ShareStateStore states;
    private final LedgerGroup group;

    /** The number of initialized partitions of each DLQ topic. */
    private final Map<TopicId, Integer> begun = new HashMap<>();

    private Future<?> last = Future.succeededFuture();

    DeadLetterLedger(ShareStateStore states, LedgerGroup group) {
        this.states = states;
        this.group = group;
    }

    private static ShareKey key(TopicRegistration topic, int partition) {
        return new ShareKey(GROUP, topic.id(), partition);
    }

    /** Returns a partition's stored state. Without any, all records are unresolved. */
    Future<ResolvedDeadLetters> load(TopicRegistration topic, int partition) {
        return read(topic, partition).map(ResolvedDeadLetters::new);
    }

    private Future<ShareState> read(TopicRegistration topic, int partition) {
        return states.send(new ShareCommand.Read(key(topic, partition), ShareCommand.ANY_EPOCH))
                .map(outcome -> {
                    boolean unknown = outcome instanceof Outcome.Refused<ShareState> refused
                            && refused.error().reason() == Reason.INVALID_REQUEST;
                    return unknown ? new ShareState(0, -1, ShareState.UNSET, 0, List.of()) : Problems.valueOf(outcome);
                });
    }

    /** Stores marks, and returns the previous ones. */
    Future<ResolvedDeadLetters> mark(
            TopicRegistration topic, int partition, Map<Mark, List<Long>> offsets, long logStart) {
        Future<ResolvedDeadLetters> next = last.transform(before -> begin(topic))
                .compose(ready -> read(topic, partition))
                .compose(stored -> {
                    ResolvedDeadLetters marks = new ResolvedDeadLetters(stored);
                    marks.advance(logStart);
                    int runsBefore = marks.runCount();
                    offsets.forEach((mark, some) -> marks.mark(some, mark));
                    marks.advance(logStart);
                    int maxRuns = Math.max(runsBefore, SharePartition.MAX_RUNS / 2);
                    if (marks.runCount() > maxRuns && runsOnceConfirmed(stored, offsets, logStart) > maxRuns) {
                        throw new RequestRejectedException(
                                ProblemCode.ILLEGAL_STATE,
                                topic.name() + "-" + partition
                                        + " has too many unresolved DLQ records between resolved ones. Redrive or discard the"
                                        + " oldest records first.");
                    }
                    return states.send(new ShareCommand.Write(
                                    key(topic, partition),
                                    ShareCommand.ANY_EPOCH,
                                    ShareCommand.ANY_EPOCH,
                                    marks.startOffset(),
                                    marks.resolvedCount(marks.startOffset(), Long.MAX_VALUE),
                                    marks.changes()))
                            .map(Problems::valueOf)
                            .map(written -> new ResolvedDeadLetters(stored));
                });
        last = next;
        return next;
    }

    /** An unconfirmed mark does not merge with its neighbors yet, which must not keep a full ledger from shrinking. */
    private static int runsOnceConfirmed(ShareState stored, Map<Mark, List<Long>> offsets, long logStart) {
        ResolvedDeadLetters marks = new ResolvedDeadLetters(stored);
        offsets.forEach((mark, some) -> marks.mark(some, Mark.UNCONFIRMED.contains(mark) ? mark.last() : mark));
        marks.advance(logStart);
        return marks.runCount();
    }

    /** Registers the group and initializes its state for the partitions of a topic, each only once. */
    private Future<Void> begin(TopicRegistration topic) {
        if (begun.getOrDefault(topic.id(), 0) >= topic.partitions().size()) {
            return Future.succeededFuture();
        }
        List<Future<?>> kept = IntStream.range(0, topic.partitions().size())
                .<Future<?>>mapToObj(partition -> states.send(
                                new ShareCommand.Initialize(key(topic, partition), 0, ShareState.UNSET))
                        .map(Problems::valueOf))
                .toList();
        return Future.join(kept).compose(done -> group.share(topic)).map(done -> {
            begun.put(topic.id(), topic.partitions().size());
            return null;
        });
    }
}
