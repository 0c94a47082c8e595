package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.multimap.MultiMap;
import io.millrace.common.SystemClock;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** One node, whose addresses somebody else takes out of the table that all nodes share. */
class AddressRenewalTest {
    private static final String VERTX_TABLE = "__vertx.subs";
    private static final Duration PATIENCE = Await.PATIENCE;

    private final int port = FreePorts.next();

    @Test
    void addressesThatWereTakenOutAreThereAgainAfterAChangeOfMembers() throws Exception {
        assertRenewed(AddressRenewal::onChange);
    }

    @Test
    void andLongAfterTheLastChange() throws Exception {
        assertRenewed(renewal -> renewal.start(50));
    }

    private void assertRenewed(Consumer<AddressRenewal> occasion) throws Exception {
        HazelcastNode node = node();
        NodeAddressCache known = (NodeAddressCache) node.clusterManager();
        Vertx vertx = Vertx.builder()
                .with(new VertxOptions())
                .withClusterManager(node.clusterManager())
                .buildClustered()
                .await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        try {
            vertx.eventBus().consumer("here", message -> {}).completion().await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            MultiMap<String, Object> table = node.instance().getMultiMap(VERTX_TABLE);
            boolean before = known.isListed();
            table.remove("here");
            boolean between = known.isListed();

            occasion.accept(new AddressRenewal(vertx, known));

            assertThat(before).isTrue();
            assertThat(between).isFalse();
            Await.until("the address is in the table again", PATIENCE, () -> table.containsKey("here"));
        } finally {
            vertx.close().await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            node.close();
        }
    }

    private HazelcastNode node() throws Exception {
        String address = "127.0.0.1:" + port;
        return HazelcastNode.start(
                new ClusterSettings(
                        1, new UUID(1, 1), "test-" + port, "127.0.0.1", port, List.of(address), Optional.empty()),
                SystemClock.INSTANCE);
    }
}
