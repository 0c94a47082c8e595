package io.millrace.fault;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Gives the balancer work during a fault run, pauses it for checks that read replicas from the disks, and counts its
 * moves. It does nothing unless the run sets {@code balance}. Owned by the thread that runs the faults.
 */
final class Balancing {
    private static final String MODE = ConfigOverrides.fromSystemProperties().getOrDefault("balance", "off");
    static final boolean ENABLED = !MODE.equalsIgnoreCase("off");

    /** Delays of seconds instead of minutes, so that the balancer acts during and between the faults. */
    static final Map<String, String> SETTINGS = Map.of(
            "balance.interval.ms", "2000",
            "balance.dead.broker.delay.ms", "15000",
            "balance.imbalance.delay.ms", "4000",
            "balance.cooldown.ms", "20000");

    private static final int FAULTS_PER_IMBALANCE = 3;
    private static final int HISTORY = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration REACTION = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(500);

    private final FaultCluster cluster;
    private final Set<JsonObject> endedMoves = new HashSet<>();
    private int faults;
    private int faultsDuringMoves;

    interface Action {
        void run() throws Exception;
    }

    Balancing(FaultCluster cluster) {
        this.cluster = cluster;
    }

    /** Before every third fault, empties a broker and waits until the balancer starts to fill it again. */
    void beforeFault(RandomGenerator random) throws Exception {
        if (!ENABLED) {
            return;
        }
        if (faults++ % FAULTS_PER_IMBALANCE == 0
                && MODE.equalsIgnoreCase("on")
                && cluster.size() > cluster.replicas()) {
            int emptied = 1 + random.nextInt(cluster.size());
            System.out.println("moving all replicas off broker " + emptied);
            whilePaused(topic -> true, () -> empty(emptied, random));
            long endMs = WatchedLoad.nowMs() + REACTION.toMillis();
            while (!isMoving() && WatchedLoad.nowMs() < endMs) {
                Await.passing(POLL);
            }
        }
        faultsDuringMoves += isMoving() ? 1 : 0;
    }

    /** Runs an action while the replicas of some topics stay where they are. */
    void whilePaused(Predicate<String> topics, Action action) throws Exception {
        if (!ENABLED) {
            action.run();
            return;
        }
        try {
            pause(topics);
            action.run();
        } finally {
            alterMode(AlterConfigOp.OpType.DELETE);
        }
    }

    /** Turns the balancer off, and waits until its moves of some topics have ended. */
    void pause(Predicate<String> topics) {
        if (ENABLED) {
            alterMode(AlterConfigOp.OpType.SET);
            Await.until(
                    "the balancer is off",
                    PATIENCE,
                    () -> status().getString("mode").equals("off"));
            awaitMoves(topics);
            status();
        }
    }

    private void alterMode(AlterConfigOp.OpType operation) {
        var change = Map.<ConfigResource, Collection<AlterConfigOp>>of(
                new ConfigResource(ConfigResource.Type.BROKER, ""),
                List.of(new AlterConfigOp(new ConfigEntry("balance", "off"), operation)));
        try (Admin admin = cluster.admin()) {
            Await.until("the balancer's mode is changed", PATIENCE, () -> {
                admin.incrementalAlterConfigs(change).all().get();
                return true;
            });
        }
    }

    private void awaitMoves(Predicate<String> topics) {
        try (Admin admin = cluster.admin()) {
            Await.slowlyUntil(
                    "the moves have ended",
                    PATIENCE,
                    () -> moving(admin).stream().noneMatch(topics));
        }
    }

    private boolean isMoving() {
        try (Admin admin = cluster.admin()) {
            return !Await.until("the moves are listed", PATIENCE, () -> moving(admin), any -> true)
                    .isEmpty();
        }
    }

    /** Returns the topics that are being reassigned, except for the one that a client keeps moving. */
    private static Set<String> moving(Admin admin) throws Exception {
        return admin.listPartitionReassignments().reassignments().get().keySet().stream()
                .map(TopicPartition::topic)
                .filter(topic -> !topic.equals(Bystanders.MOVED))
                .collect(Collectors.toSet());
    }

    /** Reassigns all replicas of a broker. Topics that clients delete meanwhile are left out. */
    private void empty(int broker, RandomGenerator random) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        try (Admin admin = cluster.admin()) {
            Set<String> names = new HashSet<>(admin.listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get());
            names.remove(Bystanders.MOVED);
            for (var described : admin.describeTopics(names).topicNameValues().values()) {
                if (Await.completed(described) instanceof Exception) {
                    continue;
                }
                for (var partition : described.get().partitions()) {
                    List<Integer> replicas = new ArrayList<>(
                            partition.replicas().stream().map(Node::id).toList());
                    List<Integer> free = cluster.nodeIds().stream()
                            .filter(node -> !replicas.contains(node))
                            .toList();
                    if (replicas.contains(broker) && !free.isEmpty()) {
                        replicas.set(replicas.indexOf(broker), free.get(random.nextInt(free.size())));
                        moves.put(
                                new TopicPartition(described.get().name(), partition.partition()),
                                Optional.of(new NewPartitionReassignment(replicas)));
                    }
                }
            }
            for (KafkaFuture<Void> started :
                    admin.alterPartitionReassignments(moves).values().values()) {
                if (Await.completed(started) instanceof Exception rejected) {
                    System.out.println("  a replica stays: " + rejected);
                }
            }
        }
        awaitMoves(topic -> true);
    }

    /** Returns the balancer's status, and remembers the moves in its history. */
    private JsonObject status() {
        HttpProbe http = new HttpProbe(cluster.https().get(0));
        JsonObject status = Await.until(
                        "the balancer reports its status",
                        PATIENCE,
                        () -> http.get("/admin/balance?limit=" + HISTORY),
                        answer -> answer.status() == 200)
                .json();
        status.getJsonObject("history").getJsonArray("moves").forEach(move -> endedMoves.add((JsonObject) move));
        return status;
    }

    /** Prints the moves by kind, reason and result. Returns a complaint if the run did not test the balancer. */
    List<String> summarize() {
        if (!ENABLED) {
            return List.of();
        }
        Map<String, Long> counts = endedMoves.stream()
                .collect(Collectors.groupingBy(
                        move -> "%s, %s, %s"
                                .formatted(move.getString("kind"), move.getString("reason"), move.getString("result")),
                        TreeMap::new,
                        Collectors.counting()));
        System.out.printf(
                "the balancer ended %s moves, and %s of %s faults began during a move%n",
                endedMoves.size(), faultsDuringMoves, faults);
        counts.forEach((kind, count) -> System.out.printf("%8s %s%n", count, kind));
        return endedMoves.isEmpty() && MODE.equalsIgnoreCase("on") && cluster.size() > cluster.replicas()
                ? List.of("the balancer made no move, so the run did not test it")
                : List.of();
    }
}
