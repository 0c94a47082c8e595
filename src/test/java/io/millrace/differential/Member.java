package io.millrace.differential;

import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.jspecify.annotations.Nullable;

/** What a member of a group remembers, with either protocol. The epoch is the generation in a classic group. */
final class Member {
    String id = "";
    int epoch = -1;

    @Nullable
    String instanceId;

    List<TopicPartitions> assigned = List.of();

    static Member of(Session session, String name) {
        return session.members.computeIfAbsent(name, _ -> new Member());
    }

    static Member of(Session session, Step step) {
        return of(session, step.any("member", "m0", "m1"));
    }

    /** The member ID to send, which is rarely a wrong one. */
    String id(Step step) {
        return step.rarely("member-id", "own", "own", "unknown").equals("own") ? id : "unknown";
    }

    /** The epoch to send, which is rarely a wrong one. */
    int epoch(Step step) {
        return epoch < 1 ? epoch : epoch + step.rareInt("epoch", 0, -1, 1);
    }
}
