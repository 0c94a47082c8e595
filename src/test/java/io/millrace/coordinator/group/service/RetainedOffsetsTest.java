package io.millrace.coordinator.group.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.testkit.FakeMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetainedOffsetsTest {
    private final FakeMetadata metadata = new FakeMetadata(BrokerConfig.defaults());
    private final HeapAccount memory = new HeapBudget(1L << 30, Map.of()).account(HeapUse.GROUPS);

    @ParameterizedTest
    @CsvSource({"owner, ann, 7", "retention.ms, 2592000000, 30", "retention.ms, -1, 365", "cleanup.policy, compact, 365"
    })
    void addsTheRetentionOfTheTopic(String key, String value, int days) {
        create(key, value);

        assertThat(keeps(BrokerConfig.defaults(), "billing", days - 1)).isTrue();
        assertThat(keeps(BrokerConfig.defaults(), "billing", days)).isFalse();
    }

    @Test
    void keepsOnlyTheOffsetsOfAHoldIfTheRetentionIsSet() {
        create("retention.hold.groups", "billing");
        BrokerConfig set = BrokerConfig.defaults().with("offsets.retention.minutes", "10080");

        assertThat(keeps(set, "billing", 1_000)).isTrue();
        assertThat(keeps(set, "other", 0)).isFalse();
    }

    @Test
    void leavesHalfOfTheMemoryToOtherGroups() {
        create("retention.ms", "-1");

        memory.add(memory.limitBytes() / 2 + 1);

        assertThat(keeps(BrokerConfig.defaults(), "billing", 0)).isFalse();
    }

    private void create(String key, String value) {
        CreateTopic command = new CreateTopic("orders", 1, 1, Map.of(), List.of(ConfigOperation.set(key, value)));
        metadata.topics().create(List.of(command), false).result().getFirst().orElseThrow();
    }

    private boolean keeps(BrokerConfig config, String group, int daysAfterExpiry) {
        return new RetainedOffsets(config, metadata::image, memory)
                .keeps(
                        group,
                        "orders",
                        false,
                        0,
                        Duration.ofDays(daysAfterExpiry).toMillis());
    }
}
