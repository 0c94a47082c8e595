package io.millrace.feature.mirror.fault;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.DistantWire;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** One of two clusters of three nodes that are far from each other: each node has a listener for those nearby and one for the others. */
final class Region implements AutoCloseable {
    static final int NODES = 3;
    private static final String LINK = "other";
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Map<String, String> SETTINGS = Map.of(
            "replica.lag.time.max.ms", "5000",
            "log.segment.delete.delay.ms", "5000",
            "offsets.topic.num.partitions", "3",
            "transaction.state.log.num.partitions", "3",
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,FAR:PLAINTEXT");

    private final String name;
    private final FatJarCluster nodes;
    private final List<DistantWire> wires = new ArrayList<>();

    Region(Path home, int roundTripMs) throws IOException {
        this.name = String.valueOf(home.getFileName());
        this.nodes = new FatJarCluster(home, NODES, SETTINGS);
        for (int id = 1; id <= NODES; id++) {
            FatJarNode node = nodes.node(id);
            int far = FreePorts.next();
            DistantWire wire = new DistantWire(DistantWire.SYSTEM_WINDOW_BYTES);
            wire.leadTo(far);
            wire.stretch(roundTripMs);
            wires.add(wire);
            node.set("listeners", "PLAINTEXT://" + node.bootstrap() + ",FAR://127.0.0.1:" + far);
            node.set("advertised.listeners", "PLAINTEXT://" + node.bootstrap() + ",FAR://" + wire.address());
        }
    }

    FatJarCluster nodes() {
        return nodes;
    }

    /** Where it is for the other one. */
    private String far() {
        return wires.stream().map(DistantWire::address).collect(Collectors.joining(","));
    }

    void start() throws IOException, InterruptedException {
        nodes.start(IntStream.rangeClosed(1, NODES)
                .filter(node -> !nodes.node(node).isRunning())
                .toArray());
    }

    /** Kills all nodes at once: the region is gone. */
    void vanish() throws InterruptedException {
        for (int node = 1; node <= NODES; node++) {
            nodes.node(node).process().destroy();
        }
        for (int node = 1; node <= NODES; node++) {
            nodes.node(node).kill();
        }
    }

    /** An answer to a request, of whichever node gives one. */
    private JsonObject ask(String path, JsonObject body) {
        return Await.until(
                        name + " does " + path + " " + body,
                        PATIENCE,
                        () -> {
                            int node = IntStream.rangeClosed(1, NODES)
                                    .filter(id -> nodes.node(id).isRunning())
                                    .findAny()
                                    .orElseThrow();
                            return new HttpProbe(nodes.node(node).http()).post(path, body.encode());
                        },
                        answer -> answer.status() == 200)
                .json();
    }

    /** Copies topics of the other region from now on; {@code existing} ones of this region become copies. What each loses by that. */
    JsonObject follow(Region other, boolean existing, String... topics) {
        JsonObject link = new JsonObject()
                .put("name", LINK)
                .put("source", new JsonObject().put("bootstrap.servers", other.far()))
                .put("topics", new JsonArray(List.of(topics)))
                .put("existing", existing);
        return ask("/admin/mirrors", link);
    }

    /** Makes all copies this region's own: {@code now}, or as soon as nothing is missing. */
    void promote(boolean now) {
        ask("/admin/mirrors/" + LINK + "/promote", new JsonObject().put("now", now));
    }

    /** Ends of a topic's partitions. */
    List<Long> ends(String topic, int partitions) throws Exception {
        Map<TopicPartition, OffsetSpec> wanted = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(
                        partition -> new TopicPartition(topic, partition), partition -> OffsetSpec.latest()));
        try (Admin admin = Clients.admin(nodes.bootstrap())) {
            Map<Integer, Long> ends = new TreeMap<>();
            admin.listOffsets(wanted)
                    .all()
                    .get()
                    .forEach((partition, end) -> ends.put(partition.partition(), end.offset()));
            return List.copyOf(ends.values());
        }
    }

    /** Where each node keeps a partition. */
    List<Path> replicas(String partition) {
        return IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> nodes.node(node).logDir().resolve(partition))
                .toList();
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public void close() {
        nodes.close();
        wires.forEach(DistantWire::close);
    }
}
