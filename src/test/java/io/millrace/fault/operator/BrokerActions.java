package io.millrace.fault.operator;

import static io.millrace.fault.operator.Operator.WATCHED;

import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;

/** Actions that add, drain, cordon and remove brokers. Stateless. */
final class BrokerActions {
    private BrokerActions() {}

    /** Drains C to a new broker, and undoes that either at once or when the watched topic has moved. */
    static void drainAndUndo(Operator op) throws Exception {
        int added = add(op);
        try {
            op.command("broker drain " + op.c + " --yes");
            if (op.random.nextBoolean()) {
                op.await(
                        "broker " + op.c + " is drained",
                        WATCHED,
                        partition -> !partition.replicaNodes().contains(op.c));
            }
            op.awaitWrites();
        } finally {
            op.command("broker drain " + op.c + " --undo");
            drainAndRemove(op, added);
        }
    }

    /** A cordoned broker keeps serving its replicas and gets no new ones. */
    static void cordon(Operator op) {
        op.reassignAndElect(WATCHED, List.of(op.c, op.a, op.b));
        op.configure(op.c, "cordoned.log.dirs", "*");
        NewTopic topic = new NewTopic("on-cordoned", Map.of(0, List.of(op.c, op.a)));
        Await.slowlyUntil(
                "a replica on the cordoned broker is rejected",
                Operator.PATIENCE,
                () -> Await.completed(op.admin
                                .createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                                .all())
                        instanceof InvalidReplicaAssignmentException);
        op.awaitWrites();
    }

    /** The new broker leads the busy topics before it is removed. */
    static void addAndRemove(Operator op) throws Exception {
        int added = add(op);
        try {
            op.reassignAndElect(ReplicaActions.BUSY, List.of(added, op.a, op.b));
            op.awaitWrites();
        } finally {
            drainAndRemove(op, added);
        }
    }

    /** Kills a new broker when it has found its peers, or when the cluster first lists it. Afterwards the quorum must tolerate a failure. */
    static void removeAfterFailedStart(Operator op) throws Exception {
        // The later kill can miss the startup, and a run in which every kill misses it fails.
        if (!killAndRemove(op, op.random.nextBoolean())) {
            killAndRemove(op, true);
        }
    }

    /** Returns whether the new broker was still starting when it was killed. */
    private static boolean killAndRemove(Operator op, boolean early) throws Exception {
        int added = op.cluster.launchNewNode();
        FatJarNode node = op.cluster.node(added);
        try {
            Await.until(
                    "broker " + added + " has found its peers",
                    Operator.PATIENCE,
                    () -> Files.exists(node.logDir().resolve("millrace-nodes")));
            Await.until(
                    "broker " + added + " is listed",
                    Operator.PATIENCE,
                    () -> early || members(op).contains(added));
        } finally {
            Operator.log("kill broker " + added);
            node.kill();
        }
        boolean starting = !node.story().contains(" ready in ");
        op.aim.note(starting);
        op.awaitWrites();
        removeIfListed(op, added);
        op.cluster.discard(added);
        Operator.log("kill broker " + op.c);
        op.cluster.node(op.c).kill();
        op.awaitOutOfSync(WATCHED, op.c);
        op.awaitWrites();
        op.cluster.startMissing();
        // A registration that was in flight at the kill may have become visible only after the first attempt.
        removeIfListed(op, added);
        return starting;
    }

    /** Drains the broker first, because clients can create topics on it until it is fenced. */
    private static void removeIfListed(Operator op, int added) {
        Await.slowlyUntil("broker " + added + " is removed", Operator.PATIENCE, () -> {
            if (registered(op).contains(added)) {
                op.command("cluster shrink " + added + " --yes");
            } else if (members(op).contains(added)) {
                op.admin.unregisterBroker(added).all().get();
            }
            return !members(op).contains(added);
        });
    }

    private static int add(Operator op) throws Exception {
        int added = op.cluster.launchNewNode();
        Operator.log("start broker " + added);
        op.cluster.node(added).awaitReady(Operator.PATIENCE);
        return added;
    }

    private static void drainAndRemove(Operator op, int broker) throws Exception {
        op.command("cluster shrink " + broker + " --no-remove --yes");
        op.stop(broker);
        op.command("broker remove " + broker);
        Await.slowlyUntil(
                "broker " + broker + " is no longer listed",
                Operator.PATIENCE,
                () -> !members(op).contains(broker));
        op.cluster.discard(broker);
    }

    private static Set<Integer> registered(Operator op) throws Exception {
        return op.admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true)).nodes().get().stream()
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    /** Returns the registered brokers and the voters. */
    private static Set<Integer> members(Operator op) throws Exception {
        Set<Integer> members = new HashSet<>(registered(op));
        op.admin.describeMetadataQuorum().quorumInfo().get().voters().forEach(voter -> members.add(voter.replicaId()));
        return members;
    }
}
