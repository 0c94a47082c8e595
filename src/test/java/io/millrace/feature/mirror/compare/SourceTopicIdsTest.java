package io.millrace.feature.mirror.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import org.junit.jupiter.api.Test;

class SourceTopicIdsTest {
    @Test
    void derivesAStableIdForEachTopicOfASourceWithoutIds() {
        TopicId orders = SourceTopicIds.of(TopicId.ZERO, "east", "orders");

        assertThat(orders)
                .isEqualTo(SourceTopicIds.of(TopicId.ZERO, "east", "orders"))
                .isNotIn(
                        TopicId.ZERO,
                        SourceTopicIds.of(TopicId.ZERO, "east", "refunds"),
                        SourceTopicIds.of(TopicId.ZERO, "north", "orders"));
        assertThat(SourceTopicIds.of(new TopicId(7, 7), "east", "orders")).isEqualTo(new TopicId(7, 7));
    }
}
