package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.Message.CommitNotice;
import io.millrace.metadata.quorum.Message.FetchEntries;
import io.millrace.metadata.quorum.Message.FetchSnapshot;
import io.millrace.metadata.quorum.QuorumNode.Environment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The live nodes, including this one. Sends messages to them and tracks which of them have been heard from. Owned by
 * the {@link QuorumNode}.
 */
public final class Peers {
    /**
     * How long a new commit position is resent on every tick, because a message may be lost or arrive before its
     * receiver listens.
     */
    private static final long EAGER_RESEND_MS = 1_000;

    /** The interval for resending an unchanged commit position, which keeps an idle cluster cheap. */
    private static final long RESEND_INTERVAL_MS = 1_000;

    private final int nodeId;
    private final Environment environment;
    private final RandomGenerator random;
    private List<Integer> oldestFirst;
    private SortedSet<Integer> alive;
    private final SortedSet<Integer> responsive;

    /** The last announcement; null if a new member may have missed it. */
    private @Nullable CommitNotice lastNotice;

    private long lastNoticeAtMs;
    private long eagerResendUntilMs;

    Peers(int nodeId, Environment environment, RandomGenerator random) {
        this.nodeId = nodeId;
        this.environment = environment;
        this.random = random;
        this.oldestFirst = List.of(nodeId);
        this.alive = new TreeSet<>(Set.of(nodeId));
        this.responsive = new TreeSet<>(Set.of(nodeId));
    }

    /** Updates the live nodes, and returns whether any are new. */
    boolean updateMembers(List<Integer> members) {
        boolean isGrowing = !alive.containsAll(members);
        oldestFirst = List.copyOf(members);
        alive = new TreeSet<>(members);
        responsive.retainAll(alive);
        lastNotice = null;
        return isGrowing;
    }

    /** Records a message from a node, which shows that it is also listening. Returns whether it was the first. */
    boolean onMessageFrom(int member) {
        boolean isFirst = alive.contains(member) && responsive.add(member);
        if (isFirst) {
            lastNotice = null;
        }
        return isFirst;
    }

    /** Returns the live nodes, oldest first. The order is normally the same on all nodes. */
    List<Integer> oldestFirst() {
        return oldestFirst;
    }

    public SortedSet<Integer> alive() {
        return alive;
    }

    public void send(int member, Message message) {
        environment.send(List.of(member), message);
    }

    public void send(IntPredicate which, Message message) {
        environment.send(alive.stream().filter(which::test).toList(), message);
    }

    public void broadcast(Message message) {
        send(member -> member != nodeId, message);
    }

    /** Announces the commit position again if that is due. */
    public void maybeAnnounceCommit(CommitNotice notice, long nowMs) {
        if (!notice.equals(lastNotice)) {
            lastNotice = notice;
            eagerResendUntilMs = nowMs + EAGER_RESEND_MS;
        }
        if (nowMs < eagerResendUntilMs || nowMs - lastNoticeAtMs >= RESEND_INTERVAL_MS) {
            lastNoticeAtMs = nowMs;
            broadcast(notice);
        }
    }

    /** Asks a node for what a log that ends at this position lacks. An empty log always starts with a snapshot. */
    void fetch(int member, EntryId after) {
        send(member, after.equals(EntryId.NONE) ? new FetchSnapshot() : new FetchEntries(after));
    }

    Optional<Integer> randomPeer() {
        List<Integer> others = alive.stream().filter(member -> member != nodeId).toList();
        return others.isEmpty() ? Optional.empty() : Optional.of(others.get(random.nextInt(others.size())));
    }

    public void sendToRandomPeer(Message message) {
        randomPeer().ifPresent(member -> send(member, message));
    }
}
