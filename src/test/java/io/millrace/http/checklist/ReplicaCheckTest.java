package io.millrace.http.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DynamicConfigs;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ReplicaCheckTest {
    private static final Map<Integer, Map<String, String>> THIRD_IS_CORDONED =
            Map.of(3, Map.of("cordoned.log.dirs", "*"));

    /** Three brokers with min.insync.replicas=1, and one topic. */
    private static List<String> findings(
            Map<Integer, Map<String, String>> dynamic, List<Integer> replicas, Predicate<String> visibleTopic) {
        Map<Integer, BrokerRegistration> brokers = new HashMap<>();
        List.of(1, 2, 3).forEach(id -> brokers.put(id, new BrokerRegistration(id, List.of(), Optional.empty())));
        TopicRegistration topic = new TopicRegistration(
                new TopicId(1, 1),
                "orders",
                Map.of(),
                List.of(new PartitionRegistration(0, 1, 0, 0, replicas, replicas)));
        ClusterImage image = new ClusterImage(
                "cluster",
                1,
                1,
                brokers,
                Map.of(topic.name(), topic),
                Map.of(topic.id(), topic),
                new DynamicConfigs(dynamic, Map.of(), Map.of()));
        Map<String, String> configs = Map.of("default.replication.factor", "2", "min.insync.replicas", "1");
        BrokerFacts facts = new BrokerFacts(1, "1.0", configs, List.of(), false, List.of(), -1, -1, 0, 0);
        return new ReplicaCheck(image, BrokerConfig.defaults(), visibleTopic)
                .run(List.of(facts)).finish(name -> false).findings().stream()
                        .map(Checklist.Finding::name)
                        .toList();
    }

    @Test
    void threeBrokersNeedThreeReplicas() {
        assertThat(findings(Map.of(), List.of(1, 2), topic -> true))
                .containsExactly("default_few_replicas", "topics_few_replicas", "default_min_isr");
    }

    @Test
    void twoLargeMachinesNeedTwoReplicas() {
        assertThat(findings(THIRD_IS_CORDONED, List.of(1, 2), topic -> true)).isEmpty();
        assertThat(findings(THIRD_IS_CORDONED, List.of(1), topic -> true)).containsExactly("topics_few_replicas");
    }

    @Test
    void doesNotPassForAUserWhoMayNotDescribeAllTopics() {
        assertThat(findings(THIRD_IS_CORDONED, List.of(1), "other"::equals)).containsExactly("topics_not_checked");
    }
}
