package io.millrace.feature.iceberg.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.CoordinatorDriver;
import io.millrace.feature.iceberg.table.TableColumns;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The coordinators' steps in moving a table to the new name of its topic. */
class TableAdoptionTest {
    private static final TopicId TOPIC = new TopicId(1, 2);
    private static final TableEventCodec CODEC = new TableEventCodec();

    private final CoordinatorDriver<TableEvent, TableCoordinator> source = shard();
    private final CoordinatorDriver<TableEvent, TableCoordinator> target = shard();
    private final TopicTable table = create(source, TOPIC, "orders", "rows");

    @Test
    void aRepeatedAdoptionKeepsWhatWasCommittedSinceTheFirst() {
        adopt(target);
        target.send(new TableCommand.SkipOffsets(TOPIC, Map.of(0, 7L))).reply();
        target.failOver();

        TableHead head = adopt(target).orElseThrow().head();

        assertThat(List.of(head.name(), head.firstName())).containsExactly("before", "orders");
        assertThat(head.endOffsets()).containsEntry(0, new TableHead.EndOffset(7, -1));
        assertThat(source.send(new TableCommand.Release(TOPIC, "orders")).reply())
                .isTrue();
        assertThat(source.send(new TableCommand.ListTables()).reply()).isEmpty();
    }

    @Test
    void aTableThatStaysInItsShardIsNotReleased() {
        adopt(source);

        assertThat(source.send(new TableCommand.Release(TOPIC, "orders")).reply())
                .isFalse();
        assertThat(source.send(new TableCommand.ListTables()).reply())
                .extracting(kept -> kept.head().name())
                .containsExactly("before");
    }

    @Test
    void anAdoptionDiscardsWhatAnInterruptedOneHasLeft() {
        TableCoordinator interrupted = new TableCoordinator();
        interrupted.apply(new TableEvent.ColumnsSet("rows", 5, TableColumns.INITIAL));

        TopicTable adopted = adopt(new CoordinatorDriver<>(() -> interrupted, event -> event))
                .orElseThrow();

        assertThat(adopted.contents()).isEqualTo(table.contents());
    }

    @Test
    void anAdoptionReplacesNoOtherTable() {
        CoordinatorDriver<TableEvent, TableCoordinator> taken = shard();
        create(taken, new TopicId(3, 4), "before", "namesake");
        create(target, TOPIC, "before", "second");

        assertThat(adopt(taken).error().message()).contains("millrace table drop before");
        assertThat(adopt(target).error().message()).contains("has a second table");
    }

    private Outcome<TopicTable> adopt(CoordinatorDriver<TableEvent, TableCoordinator> shard) {
        return shard.send(new TableCommand.Adopt(TOPIC, table.head().withName("before"), table.contents()))
                .reply();
    }

    private static TopicTable create(
            CoordinatorDriver<TableEvent, TableCoordinator> shard, TopicId topic, String name, String uuid) {
        return shard.send(new TableCommand.CreateTable(topic, name, uuid, uuid + "-rejected", false))
                .reply()
                .orElseThrow();
    }

    private static CoordinatorDriver<TableEvent, TableCoordinator> shard() {
        return new CoordinatorDriver<>(
                TableCoordinator::new,
                event -> CODEC.decode(
                                CODEC.encode(event).key(), CODEC.encode(event).value())
                        .orElseThrow());
    }
}
