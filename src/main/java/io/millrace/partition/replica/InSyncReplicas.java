package io.millrace.partition.replica;

import io.millrace.common.Invariants;
import io.millrace.common.TopicId;
import io.millrace.common.WrappingEpoch;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.proposal.IsrMember;
import io.millrace.metadata.controller.proposal.IsrProposal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A leader's ISR, any pending change to it, and the progress of each follower.
 *
 * <p>Owned by the partition's context. While a change is in flight, acks=all waits for both the current and the
 * proposed members (Kafka's maximal ISR): a shrink takes effect only once it is durable, and an expansion immediately.
 * Invariant: at most one proposal is in flight, and the members of a proposal with an unknown outcome count until the
 * partition epoch has moved past it. All proposals are based on the same partition epoch, so accepting one invalidates
 * the earlier ones.
 */
final class InSyncReplicas {
    /**
     * A follower that was caught up this recently is about to join the ISR. The high watermark waits for it, or it
     * could never catch up.
     */
    private static final long JOIN_WAIT_MS = 1_000;

    private static final long RETRY_MS = 500;

    /**
     * About as long as a broker takes to shut down. No longer, because a starting broker may need the high watermark to
     * wait once it is active.
     */
    private static final long INELIGIBLE_MS = 3_000;

    private final TopicId topicId;

    /** Tests whether a follower must stay out of the ISR even if it has caught up. */
    private final IntPredicate excluded;

    private PartitionRegistration registration;
    private volatile List<FollowerProgress> followers = List.of();
    private @Nullable IsrProposal proposed;

    /** Whether the proposal may have been committed without a confirmation. */
    private boolean outcomeUnknown;

    /** Whether a response to the proposal is outstanding. */
    private boolean inFlight;

    /** The members of proposals that may have been committed, but whose retry was rejected. */
    private Set<Integer> possiblyInIsr = Set.of();

    private long backoffUntilMs = Long.MIN_VALUE;

    InSyncReplicas(TopicId topicId, PartitionRegistration registration, IntPredicate excluded, long nowMs) {
        Invariants.check(
                registration.isr().contains(registration.leader()),
                "leader %d is not in its own ISR",
                registration.leader());
        this.topicId = topicId;
        this.excluded = excluded;
        this.registration = registration;
        this.followers = progressOf(registration);
        for (FollowerProgress follower : followers) {
            if (registration.isr().contains(follower.nodeId())) {
                follower.assumeCaughtUp(nowMs);
            }
        }
    }

    private List<FollowerProgress> progressOf(PartitionRegistration next) {
        List<FollowerProgress> progress = new ArrayList<>(next.replicas().size());
        for (int nodeId : next.replicas()) {
            if (nodeId != next.leader()) {
                progress.add(find(nodeId).orElseGet(() -> new FollowerProgress(nodeId)));
            }
        }
        return List.copyOf(progress);
    }

    /** Returns the size of the committed ISR, including the leader. */
    int count() {
        return registration.isr().size();
    }

    PartitionRegistration registration() {
        return registration;
    }

    Optional<FollowerProgress> find(int nodeId) {
        for (int i = 0; i < followers.size(); i++) {
            if (followers.get(i).nodeId() == nodeId) {
                return Optional.of(followers.get(i));
            }
        }
        return Optional.empty();
    }

    /** Any thread. */
    boolean isFollower(int nodeId) {
        for (FollowerProgress follower : followers) {
            if (follower.nodeId() == nodeId) {
                return true;
            }
        }
        return false;
    }

    /** Any thread. */
    long acknowledgedEndOf(int nodeId) {
        for (FollowerProgress follower : followers) {
            if (follower.nodeId() == nodeId) {
                return follower.acknowledgedEnd();
            }
        }
        return 0;
    }

    /** Any thread. */
    boolean hasDeleted(int nodeId, long offset) {
        return followers.stream().anyMatch(follower -> follower.nodeId() == nodeId && follower.logStart() > offset);
    }

    void onLeaderAppend(long leaderEndBefore, long nowMs) {
        for (int i = 0; i < followers.size(); i++) {
            followers.get(i).onLeaderAppend(leaderEndBefore, nowMs);
        }
    }

    /** Returns the smallest acknowledged end offset among the leader and the followers that it must wait for. */
    long lowestEnd(long leaderEnd, long nowMs) {
        long lowest = leaderEnd;
        for (int i = 0; i < followers.size(); i++) {
            FollowerProgress follower = followers.get(i);
            if (isInMaximalIsr(follower.nodeId())
                    || (follower.wasRecentlyCaughtUp(nowMs, JOIN_WAIT_MS) && !excluded.test(follower.nodeId()))) {
                lowest = Math.min(lowest, follower.acknowledgedEnd());
            }
        }
        return lowest;
    }

    /**
     * Returns the smallest acknowledged end offset among all replicas, in sync or not; 0 until every follower has
     * fetched in this leader epoch.
     */
    long lowestEndOfAll(long leaderEnd) {
        long lowest = leaderEnd;
        for (FollowerProgress follower : followers) {
            lowest = Math.min(lowest, follower.acknowledgedEnd());
        }
        return lowest;
    }

    /** Returns the smallest log start offset among the leader and all followers that may be in the ISR or the ELR. */
    long lowestLogStart(long leaderStart) {
        long lowest = leaderStart;
        for (FollowerProgress follower : followers) {
            if (isInMaximalIsr(follower.nodeId()) || registration.elr().contains(follower.nodeId())) {
                lowest = follower.lowestLogStart(lowest);
            }
        }
        return lowest;
    }

    /** Returns the followers that are in the ISR or may have been added to it. */
    List<Integer> maximalIsrFollowers() {
        return followers.stream()
                .map(FollowerProgress::nodeId)
                .filter(this::isInMaximalIsr)
                .toList();
    }

    private boolean isInMaximalIsr(int nodeId) {
        return registration.isr().contains(nodeId)
                || (proposed != null && contains(proposed.isr(), nodeId))
                || possiblyInIsr.contains(nodeId);
    }

    private static boolean contains(List<IsrMember> members, int nodeId) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).nodeId() == nodeId) {
                return true;
            }
        }
        return false;
    }

    // ---- changes

    /**
     * Returns the ISR change to propose now, if any, and marks it as in flight. It may be a no-op, proposed only to
     * supersede a proposal with an unknown outcome.
     *
     * @param joinOffset the offset that a follower must reach to join, covering both the high watermark and the epoch
     *     start offset
     * @param deletedBefore the offset below which a follower must have deleted its records to join
     * @param lagMaxMs supplies how long a follower may lag before it leaves the ISR
     */
    Optional<IsrProposal> propose(
            long leaderEnd, long joinOffset, long deletedBefore, long nowMs, IntToLongFunction lagMaxMs) {
        if (nowMs < backoffUntilMs) {
            return Optional.empty();
        }
        if (proposed != null) {
            if (inFlight) {
                return Optional.empty();
            }
            inFlight = true;
            return Optional.of(proposed);
        }
        List<IsrMember> wanted = wanted(leaderEnd, joinOffset, deletedBefore, nowMs, lagMaxMs);
        if (sameMembers(wanted) && possiblyInIsr.isEmpty()) {
            return Optional.empty();
        }
        outcomeUnknown = false;
        inFlight = true;
        proposed = new IsrProposal(
                topicId,
                registration.partition(),
                registration.leader(),
                registration.leaderEpoch(),
                registration.partitionEpoch(),
                wanted);
        return Optional.of(proposed);
    }

    private List<IsrMember> wanted(
            long leaderEnd, long joinOffset, long deletedBefore, long nowMs, IntToLongFunction lagMaxMs) {
        List<IsrMember> wanted = new ArrayList<>(followers.size() + 1);
        wanted.add(new IsrMember(registration.leader(), IsrMember.ANY_EPOCH));
        for (FollowerProgress follower : followers) {
            if (registration.isr().contains(follower.nodeId())) {
                if (!follower.isLagging(leaderEnd, nowMs, lagMaxMs.applyAsLong(follower.nodeId()))) {
                    wanted.add(new IsrMember(follower.nodeId(), IsrMember.ANY_EPOCH));
                }
            } else if (mayJoin(follower, joinOffset, deletedBefore) && !excluded.test(follower.nodeId())) {
                wanted.add(new IsrMember(follower.nodeId(), follower.brokerEpoch()));
            }
        }
        return wanted;
    }

    private static boolean mayJoin(FollowerProgress follower, long joinOffset, long deletedBefore) {
        return follower.hasReplicated(joinOffset) && follower.hasDeletedBefore(deletedBefore);
    }

    /**
     * Returns whether no change is pending, no member can start to lag, and no other follower is ready to join. An excluded
     * follower counts as ready, because no event reports the end of its exclusion.
     */
    boolean isSettled(long leaderEnd, long joinOffset, long deletedBefore) {
        for (FollowerProgress follower : followers) {
            boolean mayChange = registration.isr().contains(follower.nodeId())
                    ? follower.acknowledgedEnd() < leaderEnd
                    : mayJoin(follower, joinOffset, deletedBefore);
            if (mayChange) {
                return false;
            }
        }
        return proposed == null && possiblyInIsr.isEmpty();
    }

    private boolean sameMembers(List<IsrMember> wanted) {
        return wanted.size() == registration.isr().size()
                && wanted.stream().allMatch(member -> registration.isr().contains(member.nodeId()));
    }

    /**
     * Handles a rejected proposal. The leader stops waiting for the followers that were to join until the next
     * proposal, unless an earlier attempt may have been committed. Retrying that one is pointless, since the cause of
     * the rejection may be permanent.
     */
    void onRejected(IsrProposal proposal, long nowMs) {
        if (!proposal.equals(proposed)) {
            return; // A response to a superseded proposal; another may be in flight.
        }
        backoffUntilMs = nowMs + RETRY_MS;
        possiblyInIsr = new HashSet<>(possiblyInIsr);
        for (IsrMember member : proposal.isr()) {
            if (outcomeUnknown) {
                possiblyInIsr.add(member.nodeId());
            } else if (!registration.isr().contains(member.nodeId())) {
                find(member.nodeId()).ifPresent(follower -> follower.markIneligible(nowMs + INELIGIBLE_MS));
            }
        }
        proposed = null;
        outcomeUnknown = false;
    }

    /** Handles an unknown outcome. The proposed members count until a newer registration resolves it. */
    void onUnknown(IsrProposal proposal, long nowMs) {
        if (proposal.equals(proposed)) {
            outcomeUnknown = true;
            inFlight = false;
            backoffUntilMs = nowMs + RETRY_MS;
        }
    }

    /**
     * Applies a committed registration from this leader epoch.
     *
     * @return false if it is not newer than the current one
     */
    boolean updateRegistration(PartitionRegistration next, long leaderEnd) {
        if (next.leaderEpoch() != registration.leaderEpoch()
                || !WrappingEpoch.isAfter(next.partitionEpoch(), registration.partitionEpoch())) {
            return false;
        }
        followers = progressOf(next);
        for (FollowerProgress follower : followers) {
            boolean left = registration.isr().contains(follower.nodeId())
                    && !next.isr().contains(follower.nodeId());
            if (left) {
                follower.onIsrRemoval(leaderEnd);
            }
        }
        registration = next;
        proposed = null;
        outcomeUnknown = false;
        possiblyInIsr = Set.of();
        return true;
    }
}
