package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.Message.Effective;
import io.millrace.metadata.quorum.QuorumNode.Outside;
import java.util.List;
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
    private static final long NEWS_MS = 1_000;

    /** The interval for resending an unchanged commit position, which keeps an idle cluster cheap. */
    private static final long REMINDER_INTERVAL_MS = 1_000;

    private final int nodeId;
    private final Outside outside;
    private final RandomGenerator random;
    private List<Integer> inOrder;
    private SortedSet<Integer> alive;
    private final SortedSet<Integer> heard;

    /** The last announcement; null if a new member may have missed it. */
    private @Nullable Effective said;

    private long saidAtMs;
    private long newsUntilMs;

    Peers(int nodeId, Outside outside, RandomGenerator random) {
        this.nodeId = nodeId;
        this.outside = outside;
        this.random = random;
        this.inOrder = List.of(nodeId);
        this.alive = new TreeSet<>(Set.of(nodeId));
        this.heard = new TreeSet<>(Set.of(nodeId));
    }

    /** Updates the live nodes, and returns whether any are new. */
    boolean become(List<Integer> members) {
        boolean isGrowing = !alive.containsAll(members);
        inOrder = List.copyOf(members);
        alive = new TreeSet<>(members);
        heard.retainAll(alive);
        said = null;
        return isGrowing;
    }

    /** Records a message from a node, which shows that it is also listening. Returns whether it was the first. */
    boolean onMessageFrom(int member) {
        boolean news = alive.contains(member) && heard.add(member);
        if (news) {
            said = null;
        }
        return news;
    }

    /** Returns the live nodes, oldest first. The order is normally the same on all nodes. */
    List<Integer> inOrder() {
        return inOrder;
    }

    /** Returns whether this node is the oldest member. */
    public boolean isFirst() {
        return inOrder.indexOf(nodeId) == 0;
    }

    /** Returns this node and the nodes that have sent a message since they joined. */
    public SortedSet<Integer> heard() {
        return heard;
    }

    public SortedSet<Integer> alive() {
        return alive;
    }

    public void tell(int member, Message message) {
        outside.send(member, message);
    }

    public void tell(IntPredicate which, Message message) {
        alive.stream().filter(which::test).forEach(member -> outside.send(member, message));
    }

    public void tellOthers(Message message) {
        tell(member -> member != nodeId, message);
    }

    /**
     * Announces the commit position again if that is due.
     *
     * @param settled whether this node is not waiting for any response from the others
     */
    public void remind(Effective effective, boolean settled, long nowMs) {
        if (!settled || !effective.equals(said)) {
            said = effective;
            newsUntilMs = nowMs + NEWS_MS;
        }
        if (nowMs < newsUntilMs || nowMs - saidAtMs >= REMINDER_INTERVAL_MS) {
            saidAtMs = nowMs;
            tellOthers(effective);
        }
    }

    public void tellAnyOther(Message message) {
        List<Integer> others = alive.stream().filter(member -> member != nodeId).toList();
        if (!others.isEmpty()) {
            outside.send(others.get(random.nextInt(others.size())), message);
        }
    }
}
