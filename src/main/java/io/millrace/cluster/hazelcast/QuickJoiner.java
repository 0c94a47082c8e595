package io.millrace.cluster.hazelcast;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import com.hazelcast.internal.cluster.impl.operations.JoinMastershipClaimOp;
import com.hazelcast.internal.cluster.impl.operations.MergeClustersOp;
import com.hazelcast.internal.server.tcp.LocalAddressRegistry;
import com.hazelcast.internal.util.FutureUtil;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandlerFactory;
import com.hazelcast.spi.impl.operationservice.impl.OperationServiceImpl;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A faster Hazelcast joiner: joins an existing cluster or starts one, and merges this cluster into another. It uses
 * Hazelcast's own messages, so it interoperates with the stock joiner. The stock joiner polls only once per second,
 * loses its first request because no connection is open yet, and repeatedly treats ten seconds of silence from a
 * starting or frozen member as a rejection.
 *
 * <p>Depends on Hazelcast's internal API, which changes between minor releases. Used by one Hazelcast thread at a time. Any thread may read whether it claims mastership.
 */
class QuickJoiner extends TcpIpJoiner {
    /** The duration of one round of sending requests and waiting for responses. */
    private static final long ROUND_MS = 200;

    /** A master that has not admitted this broker after this many rounds may no longer be the master. */
    private static final int MASTER_ROUNDS = 15;

    private static final int REQUEST_ROUNDS = 5;

    /** A member not reached after this many rounds is left out of the new cluster, and finds it later on its own. */
    private static final int SILENCE_ROUNDS = 50;

    /** After this many rounds, stop deferring to a member that has priority to start the cluster. */
    private static final int DEFER_ROUNDS = 2 * SILENCE_ROUNDS;

    private static final int RESPONSE_TIMEOUT_SECONDS = 2;

    /** A member that is not notified of a merge in time finds the other cluster on its own. */
    private static final int MERGE_NOTIFY_SECONDS = 2;

    private volatile boolean claimingMastership;

    QuickJoiner(Node node) {
        super(node);
    }

    @Override
    public boolean isClaimingMastership() {
        return claimingMastership;
    }

    /** Returns once this broker has joined a cluster, or the join has timed out. */
    @Override
    public void doJoin() {
        Optional<Address> called = Optional.ofNullable(getTargetAddress());
        Collection<Address> others = getPossibleAddressesForInitialJoin();
        called.ifPresent(clusterService::setMasterAddressToJoin);
        int sinceMaster = 0;
        try {
            for (int round = 0; shouldRetry() && round < getMaxJoinMillis() / ROUND_MS; round++) {
                Optional<Address> master = Optional.ofNullable(clusterService.getMasterAddress());
                if (master.isPresent() && sinceMaster++ % REQUEST_ROUNDS == 0) {
                    clusterJoinManager.sendJoinRequest(master.get());
                } else if (master.isEmpty()) {
                    discoverMaster(others);
                }
                clusterService.blockOnJoin(ROUND_MS); // or until a master is reported
                others.removeIf(this::isThisNode);
                if (clusterService.isJoined()) {
                    return;
                }
                if (sinceMaster >= MASTER_ROUNDS) {
                    sinceMaster = 0;
                    clusterService.setMasterAddressToJoin(null);
                } else if (master.isEmpty() && mayStartCluster(others, round)) {
                    clusterJoinManager.setThisMemberAsMaster();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void discoverMaster(Collection<Address> others) {
        others.stream().filter(other -> !isBlacklisted(other)).forEach(clusterJoinManager::sendMasterQuestion);
    }

    /** Returns whether this broker may start a cluster: no other member is reachable, or all reachable ones agree. */
    private boolean mayStartCluster(Collection<Address> others, int round) {
        List<Address> there = new ArrayList<>();
        for (Address other : others) {
            Optional<Address> known =
                    Optional.of(other).filter(this::isConnected).flatMap(this::primaryAddressOf);
            if (known.isPresent()
                    && known.get().hashCode() < node.getThisAddress().hashCode()
                    && round < DEFER_ROUNDS) {
                return false; // the other member has priority
            } else if (known.isPresent()) {
                there.add(other);
            } else if (!isBlacklisted(other) && round < SILENCE_ROUNDS) {
                return false;
            }
        }
        return there.isEmpty() || isAgreed(there);
    }

    private boolean isConnected(Address other) {
        return !isBlacklisted(other)
                && node.getServer()
                                .getConnectionManager(EndpointQualifier.MEMBER)
                                .get(other)
                        != null;
    }

    /** Returns the primary address of a member that has identified itself, which is used to compare members. */
    private Optional<Address> primaryAddressOf(Address other) {
        LocalAddressRegistry addresses = node.getLocalAddressRegistry();
        return Optional.ofNullable(addresses.uuidOf(other)).map(addresses::getPrimaryAddress);
    }

    private boolean isThisNode(Address other) {
        UUID named = node.getLocalAddressRegistry().uuidOf(other);
        return named != null && named.equals(node.getThisUuid());
    }

    private boolean isAgreed(List<Address> others) {
        claimingMastership = true;
        try {
            OperationServiceImpl operations = node.getNodeEngine().getOperationService();
            List<Future<Boolean>> asked = new ArrayList<>();
            for (Address other : others) {
                asked.add(operations
                        .createInvocationBuilder(ClusterServiceImpl.SERVICE_NAME, new JoinMastershipClaimOp(), other)
                        .setTryCount(1)
                        .invoke());
            }
            return !FutureUtil.returnWithDeadline(
                            asked, RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS, FutureUtil.IGNORE_ALL_EXCEPTIONS)
                    .contains(false);
        } finally {
            claimingMastership = false;
        }
    }

    /**
     * Tells this cluster's members to merge into another cluster, then merges itself. Unlike Hazelcast, it does not
     * freeze the cluster state first. A member that missed the merge because it was partitioned or paused would stay
     * frozen permanently, neither accepting members nor joining others.
     */
    @Override
    protected void startClusterMerge(Address target, int unused) {
        OperationServiceImpl operations = node.getNodeEngine().getOperationService();
        List<Future<Object>> told = new ArrayList<>();
        for (Member member : clusterService.getMembers()) {
            if (!member.localMember()) {
                told.add(operations.invokeOnTarget(
                        ClusterServiceImpl.SERVICE_NAME, new MergeClustersOp(target), member.getAddress()));
            }
        }
        FutureUtil.waitWithDeadline(told, MERGE_NOTIFY_SECONDS, TimeUnit.SECONDS, FutureUtil.IGNORE_ALL_EXCEPTIONS);
        Operation own = new MergeClustersOp(target)
                .setNodeEngine(node.getNodeEngine())
                .setService(clusterService)
                .setOperationResponseHandler(OperationResponseHandlerFactory.createEmptyResponseHandler());
        operations.run(own);
    }
}
