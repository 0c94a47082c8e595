package io.millrace.feature.iceberg.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.CoordinatorDriver;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.RejectionReasons;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What clients can make a table coordinator hold in memory is bounded. */
class TableBoundsTest {
    private static final TopicId TOPIC = new TopicId(1, 0);

    private final CoordinatorDriver<TableEvent, TableCoordinator> tables =
            new CoordinatorDriver<>(TableCoordinator::new, event -> event);

    private Outcome<TopicTable> begin(int number) {
        return tables.send(new TableCommand.CreateTable(
                        new TopicId(1, number), "t" + number, "rows" + number, "rejected" + number, false))
                .reply();
    }

    private TableVersion tidy(SnapshotRetention snapshotRetention) {
        return tables.send(new TableCommand.CleanUp(TOPIC, snapshotRetention, -1))
                .reply()
                .orElseThrow()
                .rows();
    }

    @Test
    void rejectsTablesBeyondTheLimit() {
        IntStream.range(0, TableCoordinator.MAX_TABLES).forEach(this::begin);

        assertThat(begin(TableCoordinator.MAX_TABLES).toString()).contains("maximum of 500 tables");
        assertThat(begin(0)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void forgetsExpiredSnapshotsEarlyWhenThereAreTooMany() {
        begin(0);
        for (int offset = 0; offset < 100; offset++) {
            DataFile file = new DataFile("f" + offset, 1, 1, Map.of(), List.of(4L));
            TableCommand.Content content =
                    new TableCommand.Content(TableColumns.INITIAL, List.of(file), List.of(), Map.of(), Set.of(), null);
            tables.send(new TableCommand.Append(
                            TOPIC, 0, List.of(new OffsetRange(0, offset, offset + 1, 0)), content, 1))
                    .reply();
        }

        tables.advanceMs(1);
        TableVersion version = tidy(SnapshotRetention.scaledFor(500, 1));

        assertThat(version.listedSnapshots()).hasSize(10);
        assertThat(version.snapshots()).hasSize(30);
        assertThat(version.currentFiles()).hasSize(100);
    }

    @Test
    void anEmptyTableKeepsOnlyItsLastSchemas() {
        begin(0);
        for (int schema = 0; schema < 50; schema++) {
            tables.send(new TableCommand.SetExpectedColumns(
                            TOPIC, schema, new TableColumns(TableColumns.INITIAL.columns(), 8 + schema), Set.of()))
                    .reply();
        }

        assertThat(tidy(SnapshotRetention.DEFAULT).schemas()).hasSize(10).containsKey(50);
    }

    @Test
    void keepsFewAndShortRejectionReasons() {
        Map<String, Long> counts = new HashMap<>();

        IntStream.range(0, 100).forEach(number -> RejectionReasons.count(counts, number + "x".repeat(10_000), 1));

        assertThat(counts.keySet())
                .hasSize(RejectionReasons.MAX)
                .allMatch(reason -> reason.length() == RejectionReasons.MAX_CHARS);
    }
}
