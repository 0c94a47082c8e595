package io.millrace.feature.iceberg.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.CoordinatorDriver;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LostRecordsTest {
    private static final TopicId TOPIC = new TopicId(1, 2);

    private final CoordinatorDriver<TableEvent, TableCoordinator> tables =
            new CoordinatorDriver<>(TableCoordinator::new, event -> event);

    @BeforeEach
    void begin() {
        tables.send(new TableCommand.CreateTable(TOPIC, "orders", "rows", "rejected", false))
                .reply();
    }

    @Test
    void aTableBeginsWhereItsTopicDoes() {
        TableHead head = skip(Map.of(0, 100L));

        assertThat(head.lostOffsets()).isZero();
        assertThat(head.endOffsets()).containsEntry(0, new TableHead.EndOffset(100, -1));
    }

    @Test
    void countsWhatGoesBeforeItHasComeIn() {
        skip(Map.of(0, 0L, 1, 0L));

        TableHead head = skip(Map.of(0, 7L, 1, 0L));
        tables.failOver();

        assertThat(head.lostOffsets()).isEqualTo(7);
        assertThat(head.lostMs()).isPositive();
        assertThat(skip(Map.of(0, 7L)).lostOffsets()).isEqualTo(7);
        assertThat(skip(Map.of(0, 9L, 1, 1L)).lostOffsets()).isEqualTo(10);
    }

    private TableHead skip(Map<Integer, Long> starts) {
        Outcome<TopicTable> answer =
                tables.send(new TableCommand.SkipOffsets(TOPIC, starts)).reply();
        return answer.orElseThrow().head();
    }
}
