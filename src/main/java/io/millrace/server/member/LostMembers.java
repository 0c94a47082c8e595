package io.millrace.server.member;

import io.millrace.metadata.broker.Membership;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;

/**
 * Reports brokers that have left the cluster, including processes replaced by a new incarnation. Used only during
 * broker startup.
 */
public final class LostMembers {
    private final Membership membership;

    public LostMembers(Membership membership) {
        this.membership = membership;
    }

    /** Calls {@code listener}, on any thread, with the ID of each broker that is lost from now on. */
    public void onLost(IntConsumer listener) {
        AtomicReference<Map<Integer, UUID>> known = new AtomicReference<>(membership.members());
        membership.onChange(() -> {
            Map<Integer, UUID> now = membership.members();
            Map<Integer, UUID> before = known.getAndSet(now);
            before.forEach((node, incarnation) -> {
                if (!incarnation.equals(now.get(node))) {
                    listener.accept(node);
                }
            });
        });
    }
}
