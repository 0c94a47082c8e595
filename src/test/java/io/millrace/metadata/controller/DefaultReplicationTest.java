package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.RegisterBroker.PreviousShutdown;
import io.millrace.metadata.controller.placement.Resize;
import io.millrace.metadata.controller.startup.ClusterBootstrap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultReplicationTest {
    private final PlacementModel cluster = new PlacementModel();

    @ParameterizedTest
    @CsvSource({
        "'a:1,b:1,c:1', false, NONE, 3",
        "all:1, false, NONE, 3",
        "'a:1,b:1', false, NONE, 1",
        "'a:1,b:1,c:1', true, NONE, 1",
        "'a:1,b:1,c:1', false, CLEAN, 1"
    })
    void onlyANewClusterOfThreeIsReplicated(String addresses, boolean exists, PreviousShutdown disk, int expected) {
        BrokerConfig config = BrokerConfig.defaults().with("cluster", addresses);
        RegisterBroker start = new RegisterBroker(1, new UUID(1, 1), "id", List.of(), Optional.empty(), disk);
        if (exists) {
            cluster.apply(new ClusterIdSet("id"));
        }

        ClusterBootstrap.withSettings(
                        config,
                        Map.of(),
                        start.previousShutdown() == RegisterBroker.PreviousShutdown.NONE,
                        new BrokerDecisions(config).register(cluster.state, start))
                .changes()
                .forEach(cluster::apply);

        assertThat(DefaultReplication.of(config, cluster.state.image())).isEqualTo(expected);
        assertThat(minIsr(config)).isEqualTo(Math.min(2, expected));
    }

    @ParameterizedTest
    @CsvSource({"default.replication.factor, 3, 2", "default.replication.factor, 2, 1", "min.insync.replicas, 1, 1"})
    void theMinimumIsrOfANewClusterRespectsItsConfig(String key, String value, int expected) {
        BrokerConfig config =
                BrokerConfig.defaults().with("cluster", "a:1,b:1,c:1").with(key, value);

        DefaultReplication.atBootstrap(config).forEach(cluster::apply);

        assertThat(minIsr(config)).isEqualTo(expected);
    }

    @Test
    void growingToThreeReplicasRaisesTheMinimumIsr() {
        cluster.add("---").run(new Resize.Grow(2), 100);
        assertThat(minIsr(BrokerConfig.defaults())).isOne();

        cluster.run(new Resize.Grow(3), 100);

        assertThat(minIsr(BrokerConfig.defaults())).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "default.replication.factor, 1, 2",
        "default.replication.factor, 2, 1",
        "default.replication.factor, 3, 2",
        "min.insync.replicas, 1, 1"
    })
    void bootstrapGrowthAndRestoreAgreeOnTheMinimumIsr(String key, String value, int expected) {
        BrokerConfig config =
                BrokerConfig.defaults().with("cluster", "a:1,b:1,c:1").with(key, value);
        ClusterState single = cluster.add("-").state;
        ClusterState joined = cluster.add("--").state;

        List<ClusterState> results = List.of(
                single.apply(DefaultReplication.atBootstrap(config)),
                joined.apply(new ResizeDecisions(cluster.controller, config, joined, new Resize.Grow(3))
                        .step(1)
                        .changes()),
                single.apply(List.of(new BrokerConfigChanged(
                        ClusterImage.RECORDED_DEFAULTS, DefaultReplication.atRestore(config, single.image(), 3)))));

        assertThat(results).map(state -> minIsr(config, state)).containsOnly(expected);
    }

    @Test
    void growingAgainRaisesAMinimumThatAnEarlierVersionLeftAtOne() {
        cluster.add("---")
                .apply(new BrokerConfigChanged(ClusterImage.CLUSTER_DEFAULT, Map.of(DefaultReplication.KEY, "3")));

        cluster.run(new Resize.Grow(3), 100);

        assertThat(minIsr(BrokerConfig.defaults())).isEqualTo(2);
    }

    @Test
    void aRestoreToFewerBrokersGetsTheirDefaults() {
        cluster.add("---").apply(ofNewCluster());

        assertThat(DefaultReplication.atRestore(BrokerConfig.defaults(), cluster.state.image(), 2))
                .isEqualTo(Map.of(DefaultReplication.KEY, "2"));
        assertThat(DefaultReplication.atRestore(BrokerConfig.defaults(), cluster.state.image(), 1))
                .isEmpty();
    }

    private static MetadataChange ofNewCluster() {
        return DefaultReplication.atBootstrap(BrokerConfig.defaults().with("cluster", "a:1,b:1,c:1"))
                .getFirst();
    }

    private int minIsr(BrokerConfig startup) {
        return minIsr(startup, cluster.state);
    }

    private static int minIsr(BrokerConfig startup, ClusterState state) {
        return TopicConfig.of(EffectiveConfigs.ofBroker(startup, state.image()), Map.of())
                .minInsyncReplicas();
    }

    @Test
    void appliesWhileABrokerIsDown() {
        cluster.add("---").apply(ofNewCluster());
        cluster.setState(3, State.FENCED);

        cluster.create("orders", 1, CreateTopic.DEFAULT);

        assertThat(cluster.partitions("orders").get(0).replicas()).containsOnly(1, 2, 3);
        assertThat(cluster.partitions("orders").get(0).isr()).containsOnly(1, 2);
    }

    @Test
    void staticAndDynamicConfigsTakePrecedence() {
        cluster.add("---").apply(ofNewCluster());
        BrokerConfig configured = BrokerConfig.defaults().with(DefaultReplication.KEY, "1");
        assertThat(DefaultReplication.of(configured, cluster.state.image())).isEqualTo(1);

        cluster.apply(new BrokerConfigChanged(ClusterImage.CLUSTER_DEFAULT, Map.of(DefaultReplication.KEY, "2")));

        assertThat(DefaultReplication.of(configured, cluster.state.image())).isEqualTo(2);
    }
}
