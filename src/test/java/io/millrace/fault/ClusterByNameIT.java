package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.NetworkNamespaces;
import io.millrace.testkit.NodePlace;
import io.millrace.testkit.WireClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that know each other by names alone, as containers do. */
@Tag("fault")
@Tag("root")
@Tag("long")
class ClusterByNameIT {
    private static final int NODES = 3;
    private static final int NEW_NUMBER = 30;
    private static final short METADATA_VERSION = 12;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Under which many systems know themselves. */
    private static final String OWN = "127.0.1.1";

    private final int port = FreePorts.next();
    private final int kafkaPort = FreePorts.next();
    private final Map<Integer, NodePlace> places = new TreeMap<>();
    private final List<FatJarNode> started = new ArrayList<>();

    @TempDir
    private Path home;

    @Test
    void nodesFindEachOtherThoughNamesBecomeKnownLateAndMoveToOtherAddresses() throws Exception {
        try (NetworkNamespaces networks = NetworkNamespaces.create(NODES)) {
            for (int node = 1; node <= NODES; node++) {
                places.put(node, networks.place(node));
            }
            networks.names(1, Map.of("node-1", OWN));
            networks.names(2, known(2));
            networks.names(3, known(3));
            FatJarNode first = launch(1);
            Await.until("it waits for names", () -> first.process().story().contains("host names to resolve"));
            networks.names(1, known(1));
            launch(2);
            launch(3);
            for (FatJarNode node : started) {
                node.awaitReady(PATIENCE);
            }

            started.get(2).kill();
            places.put(3, networks.move(3, NEW_NUMBER));
            for (int node = 1; node <= NODES; node++) {
                networks.names(node, known(node));
            }
            FatJarNode moved = launch(3);
            moved.awaitReady(PATIENCE);

            assertThat(hostsToldBy(places.get(3))).containsExactlyInAnyOrder("node-1", "node-2", "node-3");
            assertThat(moved.process().story())
                    .contains("OPEN to the network without a login", "OPEN to unauthenticated brokers");
            assertThat(new HttpProbe(moved.http()).get("/ready").body())
                    .contains("OPEN to the network without a login", "OPEN to unauthenticated brokers");
        } finally {
            started.forEach(FatJarNode::close);
        }
    }

    /** What a node knows when it knows everybody. */
    private Map<String, String> known(int self) {
        return places.entrySet().stream()
                .collect(Collectors.toMap(
                        place -> "node-" + place.getKey(),
                        place -> place.getKey() == self ? OWN : place.getValue().host()));
    }

    private FatJarNode launch(int nodeId) throws IOException {
        String cluster = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> "node-" + node + ":" + port)
                .collect(Collectors.joining(","));
        FatJarNode node = new FatJarNode(
                Files.createDirectories(home.resolve("node-" + nodeId)),
                places.get(nodeId),
                Map.of(
                        "node.id",
                        Integer.toString(nodeId),
                        "cluster",
                        cluster,
                        "cluster.name",
                        "by-name-" + port,
                        "listeners",
                        "PLAINTEXT://0.0.0.0:" + kafkaPort));
        started.add(node);
        node.launch();
        return node;
    }

    private List<String> hostsToldBy(NodePlace place) {
        try (WireClient wire = new WireClient(place.host(), kafkaPort)) {
            var answer = (MetadataResponseData)
                    wire.ask(ApiKeys.METADATA, METADATA_VERSION, new MetadataRequestData().setTopics(List.of()));
            return answer.brokers().stream().map(MetadataResponseBroker::host).toList();
        }
    }
}
