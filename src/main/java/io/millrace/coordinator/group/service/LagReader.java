package io.millrace.coordinator.group.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerSplit;
import io.millrace.common.InternalGroups;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.monitor.LogView;
import io.millrace.coordinator.group.monitor.StartOffset;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the lag of groups of any type. It first finds where they are in partitions without a committed offset, and then reads
 * the log offsets. Thread-safe because the state of a call is confined to the caller's context.
 */
public final class LagReader {
    private static final Logger log = LoggerFactory.getLogger(LagReader.class);

    private static final long TIMEOUT_MS = 2_000;

    /** Monitoring shares the RPC limit and the coordinators' queues with acknowledgements. */
    private static final int MAX_CONCURRENT_SHARE_READS = 32;

    private final LogViews logs;
    private final PeerCalls peers;
    private final OffsetLookups lookups;
    private final ShareProgress shares;

    /** A partition without a committed offset, and the start offsets of its group, to which the result is added. */
    private record Pending(String groupId, PartitionView view, Map<TopicPartition, StartOffset> starts) {
        void set(StartOffset start) {
            starts.put(view.partition(), start);
        }
    }

    private record PendingReset(Pending partition, MemberView member) {
        OffsetLookups.Key key() {
            return OffsetLookups.Key.of(
                    partition.view().partition(),
                    member.client().clientId(),
                    member.client().clientHost());
        }
    }

    public LagReader(LogViews logs, PeerCalls peers, OffsetLookups lookups, ShareProgress shares) {
        this.logs = logs;
        this.peers = peers;
        this.lookups = lookups;
        this.shares = shares;
    }

    /** Starts serving requests from other brokers. */
    Future<?> serve() {
        return Future.all(
                logs.serve(),
                peers.serve(
                        OffsetLookupMessages.KIND,
                        keys -> Future.succeededFuture(
                                Outcome.done(keys.stream().map(lookups::offset).toList()))));
    }

    void removeExpiredLookups() {
        lookups.removeExpired();
    }

    /**
     * Returns the lag of groups, in the same order.
     *
     * @param previous the latest summaries by group ID, which keep the start offsets that leaders no longer have
     */
    Future<List<GroupLag>> read(List<GroupView> groups, Map<String, GroupSummary> previous, LongSupplier nowMs) {
        List<Map<TopicPartition, StartOffset>> starts = new ArrayList<>();
        List<Pending> shared = new ArrayList<>();
        List<PendingReset> resets = new ArrayList<>();
        for (GroupView group : groups) {
            Map<TopicPartition, StartOffset> ofGroup = knownResets(previous.get(group.groupId()));
            starts.add(ofGroup);
            if (group.isShare()) {
                group.partitions().forEach(partition -> shared.add(new Pending(group.groupId(), partition, ofGroup)));
            } else {
                addPendingResets(group, ofGroup, resets);
            }
        }
        shared.forEach(partition -> partition.set(StartOffset.Missing.UNAVAILABLE));
        // Copied, because a read that has timed out can still complete.
        return Future.all(readShares(shared), readResets(resets))
                .compose(done ->
                        readLogs(groups, starts.stream().map(Map::copyOf).toList(), nowMs));
    }

    private static Map<TopicPartition, StartOffset> knownResets(@Nullable GroupSummary previous) {
        Map<TopicPartition, StartOffset> starts = new HashMap<>();
        if (previous != null) {
            previous.partitions()
                    .forEach(each -> each.start()
                            .filter(StartOffset.Reset.class::isInstance)
                            .ifPresent(start -> starts.put(each.partition(), start)));
        }
        return starts;
    }

    /** Only a member's first lookup counts: a later one may just be measuring its own lag. */
    private void addPendingResets(GroupView group, Map<TopicPartition, StartOffset> starts, List<PendingReset> resets) {
        Map<String, MemberView> members =
                group.members().stream().collect(Collectors.toMap(MemberView::memberId, member -> member));
        for (PartitionView partition : group.partitions()) {
            if (starts.get(partition.partition()) instanceof StartOffset.Reset earlier
                    && !earlier.topicId().equals(partition.topicId())) {
                starts.remove(partition.partition()); // The topic was recreated.
            }
            MemberView owner = partition.ownerId().map(members::get).orElse(null);
            if (owner == null
                    || partition.committed().isPresent()
                    || (starts.get(partition.partition()) instanceof StartOffset.Reset known
                            && known.memberId().equals(owner.memberId()))) {
                continue;
            }
            resets.add(new PendingReset(new Pending(group.groupId(), partition, starts), owner));
        }
    }

    /** A leader that is down leaves the start offsets unknown. */
    private Future<?> readResets(List<PendingReset> resets) {
        return new PeerSplit<>(resets.stream().map(PendingReset::key).toList(), key -> logs.leaderOf(key.partition()))
                .send(
                        (leader, keys) -> peers.call(leader, OffsetLookupMessages.KIND, keys, TIMEOUT_MS),
                        error -> OffsetLookups.UNKNOWN)
                .map(offsets -> {
                    for (int i = 0; i < resets.size(); i++) {
                        PendingReset reset = resets.get(i);
                        if (offsets.get(i) != OffsetLookups.UNKNOWN) {
                            reset.partition()
                                    .set(new StartOffset.Reset(
                                            reset.partition().view().topicId(),
                                            offsets.get(i),
                                            reset.member().memberId()));
                        }
                    }
                    return null;
                });
    }

    /** Stops at the first timeout, so that an unavailable share coordinator cannot delay the checks of other groups. */
    private Future<?> readShares(List<Pending> partitions) {
        Future<?> done = Future.succeededFuture();
        for (int from = 0; from < partitions.size(); from += MAX_CONCURRENT_SHARE_READS) {
            List<Pending> batch =
                    partitions.subList(from, Math.min(partitions.size(), from + MAX_CONCURRENT_SHARE_READS));
            done = done.compose(
                    previous -> Future.all(batch.stream().map(this::readShare).toList()));
        }
        return done.onFailure(
                        cause -> log.debug("Failed to read share group state; the lag is reported as unknown", cause))
                .otherwiseEmpty();
    }

    private Future<StartOffset> readShare(Pending partition) {
        return shares.read(
                        partition.groupId(),
                        partition.view().topicId(),
                        partition.view().partition().partition())
                .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .onSuccess(partition::set);
    }

    private Future<List<GroupLag>> readLogs(
            List<GroupView> groups, List<Map<TopicPartition, StartOffset>> starts, LongSupplier nowMs) {
        List<LogViewMessages.PartitionOffset> offsets = IntStream.range(0, groups.size())
                .boxed()
                .flatMap(i -> groups.get(i).partitions().stream().map(partition -> offset(partition, starts.get(i))))
                .toList();
        return logs.viewsAt(offsets)
                .map(found -> IntStream.range(0, groups.size())
                        .mapToObj(i -> GroupLag.of(
                                groups.get(i),
                                starts.get(i),
                                partition -> Optional.ofNullable(found.get(offset(partition, starts.get(i))))
                                        .map(view -> asSeenBy(groups.get(i), partition, view)),
                                nowMs.getAsLong()))
                        .toList());
    }

    private LogView asSeenBy(GroupView group, PartitionView partition, LogView view) {
        return logs.isHeldBy(group.groupId(), partition.partition()) ? view.withoutExpiry() : view;
    }

    private static LogViewMessages.PartitionOffset offset(PartitionView view, Map<TopicPartition, StartOffset> starts) {
        StartOffset start = starts.getOrDefault(view.partition(), StartOffset.Missing.NOT_OBSERVED);
        return new LogViewMessages.PartitionOffset(
                view.partition(),
                view.committed().map(CommittedOffset::offset).or(start::from).orElse(LogViewMessages.NO_OFFSET));
    }

    /** Returns whether a broker that should have reported an offset of the group did not. */
    boolean isIncomplete(GroupLag group) {
        return group.partitions().stream()
                .anyMatch(partition -> !partition.isLagKnown() && logs.exists(partition.partition()));
    }

    /** Returns false for the broker's own groups, and for a group that is active on a mirror's source cluster and monitored there. */
    boolean expectsConsumers(GroupLag group) {
        return group.partitions().isEmpty()
                || !group.view().members().isEmpty()
                || (!InternalGroups.contains(group.groupId())
                        && group.partitions().stream().anyMatch(partition -> !logs.isMirror(partition.partition())));
    }
}
