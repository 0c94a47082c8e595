package io.millrace.metadata.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MinInsyncReplicasTest {
    private static final String KEY = "min.insync.replicas";

    private ClusterState state = ClusterState.empty(1);
    private final MinInsyncReplicas replicas =
            new MinInsyncReplicas(BrokerConfig.defaults().with(KEY, "2"), () -> state.image());

    @Test
    void followsWhatIsChangedForAllTopics() {
        assertThat(replicas.applyAsInt(topic(Map.of()))).isEqualTo(2);

        state = state.apply(List.of(new BrokerConfigChanged(ClusterImage.CLUSTER_DEFAULT, Map.of(KEY, "3"))));

        assertThat(replicas.applyAsInt(topic(Map.of()))).isEqualTo(3);
    }

    @Test
    void readsWhatATopicSetsAsItsConfigDoes() {
        TopicRegistration topic = topic(Map.of(KEY, " +4 "));

        assertThat(replicas.applyAsInt(topic))
                .isEqualTo(4)
                .isEqualTo(
                        EffectiveConfigs.ofTopic(BrokerConfig.defaults(), topic).minInsyncReplicas());
    }

    private static TopicRegistration topic(Map<String, String> overrides) {
        PartitionRegistration only = new PartitionRegistration(0, 1, 0, 0, List.of(1), List.of(1));
        return new TopicRegistration(new TopicId(1, 1), "orders", overrides, List.of(only));
    }
}
