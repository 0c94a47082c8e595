package io.millrace.metadata.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionCapacityTest {
    @ParameterizedTest
    @CsvSource({
        "delete, 10000000, 1073741824, 1, true",
        "delete, 10000000, 10000000, 5, false",
        "delete, 10000000, 10000000, 6, true",
        "delete, 9223372036854775807, 10000000, 2, true",
        "delete, -1, 1073741824, 1, false",
        "compact, 10000000, 1073741824, 1, false"
    })
    void warnsIfTheReplicasOutgrowTheDiskBeforeASegmentIsDeleted(
            String policy, String retentionBytes, String segmentBytes, int replicas, boolean warns) {
        TopicConfig config = TopicConfig.defaults()
                .with("cleanup.policy", policy)
                .with("retention.bytes", retentionBytes)
                .with("segment.bytes", segmentBytes);

        assertThat(RetentionCapacity.warning("orders", config, 1, replicas, 100_000_000)
                        .isPresent())
                .isEqualTo(warns);
    }
}
