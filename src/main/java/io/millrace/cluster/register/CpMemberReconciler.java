package io.millrace.cluster.register;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.CPGroup;
import com.hazelcast.cp.CPMember;
import com.hazelcast.cp.CPSubsystemManagementService;
import com.hazelcast.cp.internal.RaftService;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the CP subsystem at its full member count. Confined to the store's context. Runs one operation at a time, each
 * with its own deadline.
 *
 * <p>CP members persist nothing, so a restarted broker is a new member. It removes its previous identity, or a member
 * whose broker is gone, and promotes itself in its place. A dead member is not removed until it has a replacement,
 * because a group of two tolerates no failure. If a majority is permanently lost, the master resets the subsystem once
 * enough brokers are present; its contents are also in the metadata logs.
 */
final class CpMemberReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(CpMemberReconciler.class);
    private static final long CALL_DEADLINE_MS = 2_000;
    private static final long CHANGE_DEADLINE_MS = 10_000;
    /** Longer than the outage after a Raft leader is killed (2.5 s) or partitioned (5 s). */
    private static final long RESET_AFTER_MS = 9_000;
    /** Applies when a majority of the former CP member processes is known to be gone. */
    private static final long RESET_AFTER_LOSS_MS = 3_000;

    /** Measured from when all members were present for discovery, which takes a second or two. */
    private static final long DISCOVERY_MAX_MS = 15_000;

    /** Hazelcast silently ignores the promotion of a broker that has returned from a long partition. */
    private static final long PROMOTION_PATIENCE_MS = 60_000;

    /** How long the CP member list is re-announced to a new broker, in case it was not listening yet. */
    private static final long ANNOUNCE_MS = 10_000;

    /** The check interval while the subsystem is healthy. Each check queries a majority. */
    private static final long QUIET_MS = 2_000;

    private static final long NEVER = -1;

    private final HazelcastInstance hazelcast;
    private final CPSubsystemManagementService management;
    private final Context context;
    private final int cpMemberCount;
    private final Consumer<String> wantRestart;
    private boolean busy;
    private long silentSinceMs = NEVER;
    private long headSilentSinceMs = NEVER;
    private long discoveringSinceMs = NEVER;
    private long promotedAtMs = NEVER;
    private long announceUntilMs = NEVER;
    private long quietUntilMs = NEVER;
    private String obstacle = "the CP subsystem has not been checked yet";

    /**
     * @param wantRestart called with the reason, as a sentence fragment, when this broker can recover only by
     *     restarting
     */
    CpMemberReconciler(HazelcastInstance hazelcast, Context context, int cpMemberCount, Consumer<String> wantRestart) {
        this.hazelcast = hazelcast;
        this.management = hazelcast.getCPSubsystem().getCPSubsystemManagementService();
        this.context = context;
        this.cpMemberCount = cpMemberCount;
        this.wantRestart = wantRestart;
    }

    /** Returns why this broker cannot participate, as a sentence fragment; empty if it can. */
    String obstacle() {
        return obstacle;
    }

    /** Returns whether this broker is the oldest member, which is responsible for resets. */
    private boolean isMaster() {
        return hazelcast.getCluster().getMembers().iterator().next().localMember();
    }

    /** Records whether the head register responded. */
    void onHead(boolean answered, long nowMs) {
        if (answered) {
            headSilentSinceMs = NEVER;
        } else if (headSilentSinceMs == NEVER) {
            headSilentSinceMs = nowMs;
            quietUntilMs = nowMs;
        }
    }

    /** Called when the membership changes. */
    void onMembers(long nowMs) {
        announceUntilMs = nowMs + ANNOUNCE_MS;
        quietUntilMs = nowMs;
    }

    void tick(long nowMs) {
        if (nowMs < announceUntilMs) {
            CpAnnouncement.send(raft().getMetadataGroupManager());
        }
        if (busy || nowMs < quietUntilMs) {
            return;
        }
        busy = true;
        (management.isDiscoveryCompleted() ? look(nowMs) : discover(nowMs)).onComplete(done -> {
            busy = false;
            quietUntilMs = isQuiet(nowMs) ? nowMs + QUIET_MS : nowMs;
            if (done.failed()) {
                LOG.info("CP subsystem maintenance failed, will retry: {}", String.valueOf(done.cause()));
            }
        });
    }

    /** Returns whether the subsystem is healthy and the membership has not changed recently. */
    private boolean isQuiet(long nowMs) {
        return obstacle.isEmpty() && silentSinceMs == NEVER && headSilentSinceMs == NEVER && nowMs >= announceUntilMs;
    }

    /**
     * Waits for CP discovery to complete. If a reset reached only some brokers, they wait for the rest, which keep
     * calling a subsystem that no longer exists. Another reset is then required.
     */
    private Future<Void> discover(long nowMs) {
        silentSinceMs = NEVER;
        headSilentSinceMs = NEVER;
        obstacle = members().size() < cpMemberCount
                ? ("%d brokers are required to initialize the CP subsystem, but only %d have joined: start more"
                                + " brokers")
                        .formatted(cpMemberCount, members().size())
                : "the brokers are about to initialize the CP subsystem";
        if (discoveringSinceMs == NEVER || members().size() < cpMemberCount) {
            discoveringSinceMs = nowMs;
        }
        if (nowMs - discoveringSinceMs < DISCOVERY_MAX_MS) {
            return Future.succeededFuture();
        }
        discoveringSinceMs = nowMs;
        return reset();
    }

    private Future<Void> look(long nowMs) {
        discoveringSinceMs = NEVER;
        return within(CALL_DEADLINE_MS, management.getCPMembers())
                .compose(
                        cpMembers -> {
                            silentSinceMs = NEVER;
                            return isOverdue(headSilentSinceMs, nowMs) ? reset() : tend(cpMembers, nowMs);
                        },
                        silence -> {
                            silentSinceMs = silentSinceMs == NEVER ? nowMs : silentSinceMs;
                            obstacle = "the CP subsystem has no quorum (" + silence.getMessage() + ")";
                            return isOverdue(silentSinceMs, nowMs) ? reset() : Future.succeededFuture();
                        });
    }

    private boolean isOverdue(long sinceMs, long nowMs) {
        return sinceMs != NEVER && nowMs - sinceMs >= (isMajorityGone() ? RESET_AFTER_LOSS_MS : RESET_AFTER_MS);
    }

    /** Decides from this broker's local copy of the CP member list. Returns false if it has none. */
    private boolean isMajorityGone() {
        Set<UUID> alive = members().stream().map(Member::getUuid).collect(Collectors.toSet());
        var cpMembers = raft().getMetadataGroupManager().getActiveMembers();
        long here = cpMembers.stream()
                .filter(member -> alive.contains(member.getUuid()))
                .count();
        return here > 0 && here <= cpMembers.size() / 2;
    }

    private Future<Void> reset() {
        if (!isMaster() || members().size() < cpMemberCount) {
            obstacle = "the CP subsystem has no quorum; %d brokers are required to reset it, and %d are available"
                    .formatted(cpMemberCount, members().size());
            return Future.succeededFuture();
        }
        LOG.warn("The CP subsystem has lost its quorum. Resetting it and restoring its state from the metadata"
                + " logs");
        silentSinceMs = NEVER;
        headSilentSinceMs = NEVER;
        return within(CHANGE_DEADLINE_MS, management.reset());
    }

    private Future<Void> tend(Collection<CPMember> cpMembers, long nowMs) {
        if (management.getLocalCPMember() != null) {
            promotedAtMs = NEVER;
            obstacle = missingGroups().isEmpty()
                    ? ""
                    : "Raft groups with no leader known to this broker: " + missingGroups();
            return Future.succeededFuture();
        }
        Optional<CPMember> replaced = replaceable(cpMembers);
        if (replaced.isPresent()) {
            LOG.info("Removing CP member {}, whose process has exited", replaced.get());
            return within(
                    CHANGE_DEADLINE_MS, management.removeCPMember(replaced.get().getUuid()));
        }
        if (cpMembers.size() >= cpMemberCount) {
            obstacle = "";
            return Future.succeededFuture();
        }
        obstacle = "this broker is not yet a CP member";
        if (promotedAtMs != NEVER && nowMs - promotedAtMs > PROMOTION_PATIENCE_MS) {
            wantRestart.accept("the promotion to CP member did not take effect");
        }
        return within(CHANGE_DEADLINE_MS, management.promoteToCPMember()).onSuccess(promoted -> {
            promotedAtMs = promotedAtMs == NEVER ? nowMs : promotedAtMs;
            LOG.info("Requested promotion to CP member");
        });
    }

    /** Returns this broker's identity from before its restart, or else a member whose broker is absent. */
    private Optional<CPMember> replaceable(Collection<CPMember> cpMembers) {
        Address here = hazelcast.getCluster().getLocalMember().getAddress();
        Set<Address> alive = members().stream().map(Member::getAddress).collect(Collectors.toSet());
        return cpMembers.stream()
                .filter(member -> member.getAddress().equals(here))
                .findFirst()
                .or(() -> cpMembers.stream()
                        .filter(member -> !alive.contains(member.getAddress()))
                        .findFirst());
    }

    /**
     * Returns the Raft groups that this member should run but does not yet, or whose leader it does not know. While
     * there are any, a leader failure could stop the groups permanently even with two of three members alive.
     */
    private List<String> missingGroups() {
        Set<String> led = raft().getAllRaftNodes().stream()
                .filter(node -> node.getLeader() != null)
                .map(node -> node.getGroupId().getName())
                .collect(Collectors.toSet());
        return List.of(CPGroup.METADATA_CP_GROUP_NAME, CPGroup.DEFAULT_GROUP_NAME).stream()
                .filter(group -> !led.contains(group))
                .toList();
    }

    private RaftService raft() {
        return ((HazelcastInstanceProxy) hazelcast)
                .getOriginal()
                .node
                .getNodeEngine()
                .getService(RaftService.SERVICE_NAME);
    }

    private Set<Member> members() {
        return hazelcast.getCluster().getMembers();
    }

    private <T> Future<T> within(long deadlineMs, CompletionStage<T> call) {
        return Future.fromCompletionStage(call, context).timeout(deadlineMs, TimeUnit.MILLISECONDS);
    }
}
