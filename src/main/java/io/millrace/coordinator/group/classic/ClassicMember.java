package io.millrace.coordinator.group.classic;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.millrace.common.OperationError;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.command.SyncGroup;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.event.ClassicGroupSnapshot;
import io.millrace.coordinator.group.event.ClassicMemberMetadata;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.MemberProtocol;
import io.millrace.coordinator.group.event.OpaqueBytes;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member of a classic group, with its pending responses. Owned by its group.
 *
 * <p>At most one join and one sync are pending. A second request replaces the first, which fails.
 */
public final class ClassicMember {
    private final String id;
    private final Optional<String> instanceId;
    private final ClientIdentity client;
    private int rebalanceTimeoutMs;
    private int sessionTimeoutMs;
    private List<MemberProtocol> protocols;
    private OpaqueBytes assignment = OpaqueBytes.EMPTY;
    private boolean isNew;
    /** The wall-clock time at which the member was last seen, or 0 if never. */
    private long lastSeenMs;

    private @Nullable ReplyToken<JoinGroup.Reply> awaitingJoin;
    private @Nullable ReplyToken<SyncGroup.Reply> awaitingSync;

    private ClassicMember(
            String id,
            Optional<String> instanceId,
            ClientIdentity client,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            List<MemberProtocol> protocols) {
        this.id = id;
        this.instanceId = instanceId;
        this.client = client;
        this.rebalanceTimeoutMs = rebalanceTimeoutMs;
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.protocols = protocols;
    }

    /** Creates a new member whose first join has not completed. */
    static ClassicMember joining(String id, JoinGroup join) {
        ClassicMember member = new ClassicMember(
                id,
                join.groupInstanceId(),
                join.client(),
                join.rebalanceTimeoutMs(),
                join.sessionTimeoutMs(),
                join.protocols());
        member.isNew = true;
        return member;
    }

    /** Creates a member for a consumer group that is downgraded to a classic group. */
    public static ClassicMember converted(String id, ConsumerMemberSpec spec, ClassicMemberMetadata face) {
        return new ClassicMember(
                id,
                spec.instanceId(),
                spec.client(),
                spec.rebalanceTimeoutMs(),
                face.sessionTimeoutMs(),
                face.protocols());
    }

    /** Restores a stored member. Only its selected protocol is known. */
    static ClassicMember stored(ClassicGroupSnapshot.Member stored, String protocolName) {
        ClassicMember member = new ClassicMember(
                stored.memberId(),
                stored.groupInstanceId(),
                stored.client(),
                stored.rebalanceTimeoutMs(),
                stored.sessionTimeoutMs(),
                List.of(new MemberProtocol(protocolName, stored.subscription())));
        member.assignment = stored.assignment();
        return member;
    }

    /** Returns this static member after a client restart, with a new member ID and the same assignment. */
    ClassicMember restarted(String newId, JoinGroup join) {
        ClassicMember member = new ClassicMember(
                newId, instanceId, join.client(), join.rebalanceTimeoutMs(), join.sessionTimeoutMs(), join.protocols());
        member.assignment = assignment;
        return member;
    }

    void update(JoinGroup join) {
        rebalanceTimeoutMs = join.rebalanceTimeoutMs();
        sessionTimeoutMs = join.sessionTimeoutMs();
        protocols = join.protocols();
    }

    /** Sets the assignment. If the member is in a group, the caller updates the group's size. */
    public void assign(OpaqueBytes newAssignment) {
        assignment = newAssignment;
    }

    /** Defers the join response until the generation starts. */
    void deferJoin(ReplyToken<JoinGroup.Reply> join, DecisionBuilder<GroupEvent> decisionBuilder) {
        rejectJoin(
                OperationError.Reason.REBALANCE_IN_PROGRESS,
                "The request was superseded by a newer JoinGroup request from member " + id + ".",
                decisionBuilder);
        awaitingJoin = join;
    }

    /** Completes the pending join, if any. */
    void completeJoin(JoinGroup.Reply reply, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (awaitingJoin != null) {
            decisionBuilder.respond(awaitingJoin, reply);
            awaitingJoin = null;
            isNew = false;
        }
    }

    public void rejectJoin(OperationError.Reason reason, String message, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (awaitingJoin != null) {
            decisionBuilder.reject(awaitingJoin, reason, message);
            awaitingJoin = null;
        }
    }

    /** Defers the sync response until the leader provides the assignment. */
    void deferSync(ReplyToken<SyncGroup.Reply> sync, DecisionBuilder<GroupEvent> decisionBuilder) {
        rejectSync(
                OperationError.Reason.REBALANCE_IN_PROGRESS,
                "The request was superseded by a newer SyncGroup request from member " + id + ".",
                decisionBuilder);
        awaitingSync = sync;
    }

    /**
     * Completes the pending sync, if any.
     *
     * @return whether a sync was pending
     */
    boolean completeSync(SyncGroup.Reply reply, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (awaitingSync == null) {
            return false;
        }
        decisionBuilder.respond(awaitingSync, reply);
        awaitingSync = null;
        return true;
    }

    /**
     * Fails the pending sync, if any.
     *
     * @return whether a sync was pending
     */
    @CanIgnoreReturnValue
    public boolean rejectSync(
            OperationError.Reason reason, String message, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (awaitingSync == null) {
            return false;
        }
        decisionBuilder.reject(awaitingSync, reason, message);
        awaitingSync = null;
        return true;
    }

    /**
     * Returns whether the member is exempt from session expiry because it is awaiting a response. A new member's first
     * join does not count, because the client may have gone away undetected.
     */
    boolean isAwaitingResponse() {
        return !isNew && (awaitingJoin != null || awaitingSync != null);
    }

    void markSeen(long nowMs) {
        lastSeenMs = nowMs;
    }

    public long lastSeenMs() {
        return lastSeenMs;
    }

    /** Returns whether the member has joined and is waiting for the next generation. */
    public boolean hasJoined() {
        return awaitingJoin != null;
    }

    public String id() {
        return id;
    }

    public Optional<String> instanceId() {
        return instanceId;
    }

    public ClientIdentity client() {
        return client;
    }

    public int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    public int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    public List<MemberProtocol> protocols() {
        return protocols;
    }

    public OpaqueBytes assignment() {
        return assignment;
    }

    /** Returns the member's subscription for a protocol, or empty bytes if it does not support the protocol. */
    public OpaqueBytes subscription(String protocolName) {
        return protocols.stream()
                .filter(protocol -> protocol.name().equals(protocolName))
                .findFirst()
                .map(MemberProtocol::metadata)
                .orElse(OpaqueBytes.EMPTY);
    }

    public ClassicGroupSnapshot.Member snapshot(String protocolName, OpaqueBytes withAssignment) {
        return new ClassicGroupSnapshot.Member(
                id,
                instanceId,
                client,
                rebalanceTimeoutMs,
                sessionTimeoutMs,
                subscription(protocolName),
                withAssignment);
    }

    /** Returns whether a stored member has this member's protocol, subscription and timeouts. */
    boolean matches(ClassicGroupSnapshot.Member stored, String protocolName) {
        return protocols.stream().anyMatch(protocol -> protocol.name().equals(protocolName))
                && snapshot(protocolName, stored.assignment()).equals(stored);
    }

    long heapBytes() {
        return GroupSizes.ofMember(id, instanceId, client)
                + GroupSizes.ofProtocols(protocols)
                + GroupSizes.of(assignment);
    }
}
