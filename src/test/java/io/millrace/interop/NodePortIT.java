package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.millrace.testkit.Await;
import io.millrace.testkit.ExpectedErrors;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port between nodes, as somebody finds it who has the open-source Hazelcast and knows the name of the cluster. */
@Tag("slow")
@ExpectedErrors({
    "^DeserializationFilter: Rejected ",
    "^HazelcastClusterManager: Failed to handle membersRemoved" // The test's member is no broker, and has no Vert.x ID.
})
class NodePortIT {
    private static final String CLUSTER = "millrace-v2";
    private static final int CLIENT_PATIENCE_MS = 5_000;

    private static final int port = FreePorts.next();
    private static FatJarNode node;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        node = new FatJarNode(home, Map.of("cluster", "127.0.0.1:" + port));
        node.launch();
        Await.until(
                "the port between nodes is open", () -> node.process().story().contains("Joined cluster"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aHazelcastClientThatKnowsTheNameIsRefused() {
        ClientConfig client = new ClientConfig().setClusterName(CLUSTER);
        client.getNetworkConfig().addAddress("127.0.0.1:" + port);
        client.getConnectionStrategyConfig()
                .getConnectionRetryConfig()
                .setClusterConnectTimeoutMillis(CLIENT_PATIENCE_MS);

        assertThatThrownBy(() -> HazelcastClient.newHazelcastClient(client))
                .hasMessageContaining("Unable to connect to any cluster");
    }

    /** A member can do anything in its cluster, but not make others run what it sends. */
    @Test
    void anObjectThatNoNodeSendsIsRefusedAndNamedInTheLog() {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(memberConfig());
        try {
            Await.until(
                    "the member has joined",
                    () -> member.getCluster().getMembers().size() == 2);
            IMap<String, URI> map = member.getMap("any");

            assertThatThrownBy(() -> map.values(Predicates.equal("this", URI.create("http://127.0.0.1"))))
                    .hasStackTraceContaining("filter status: REJECTED");

            Await.until(
                    "the log names it",
                    () -> node.process().story().contains("Rejected an object of class java.net.URI"));
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    private static Config memberConfig() {
        Config config = new Config()
                .setClusterName(CLUSTER)
                .setProperty("hazelcast.partition.count", "31")
                .setProperty("hazelcast.phone.home.enabled", "false");

        config.getNetworkConfig()
                .setPort(FreePorts.next())
                .getInterfaces()
                .setEnabled(true)
                .addInterface("127.0.0.1");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + port);
        return config;
    }
}
