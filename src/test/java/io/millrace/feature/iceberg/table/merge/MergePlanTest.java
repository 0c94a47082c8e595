package io.millrace.feature.iceberg.table.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFile.ColumnMetrics;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MergePlanTest {
    private static final long HOUR_MS = 3_600_000;
    private static final int HOURS = 2_000;
    private static final int KEPT_HOURS = 160;

    /** Files of a table, the oldest first, with the hours of their records. */
    private final List<TableFile> table = new ArrayList<>();

    private static TableFile file(long fromHour, long toHour, long sizeBytes) {
        ColumnMetrics times = new ColumnMetrics(1, 1, 0, -1, micros(fromHour), micros(toHour));
        DataFile file = new DataFile(
                fromHour + "-" + toHour, sizeBytes, 1, Map.of(TableColumns.TIMESTAMP_ID, times), List.of(4L));
        return new TableFile(file, 0, List.of(), Map.of(), 1, 0, toHour, Map.of());
    }

    private static ByteBuffer micros(long hour) {
        return ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, hour * HOUR_MS * 1_000);
    }

    private static long hour(TableFile commit, boolean ofOldest) {
        String[] hours = commit.file().name().split("-", -1);
        return Long.parseLong(hours[ofOldest ? 0 : 1]);
    }

    /** A commit an hour, merged whenever the plan says so. */
    private void live(long retentionMs) {
        for (int hour = 0; hour < HOURS; hour++) {
            table.add(file(hour, hour, 10_000));
            List<TableFile> small = MergePlan.of(version(table), false, retentionMs);
            if (!small.isEmpty()) {
                int at = table.indexOf(small.get(0));
                long bytes = small.stream()
                        .mapToLong(file -> file.file().sizeBytes())
                        .sum();
                TableFile merged = file(hour(small.get(0), true), hour(small.get(small.size() - 1), false), bytes);
                table.subList(at, at + small.size()).clear();
                table.add(at, merged);
            }
            long now = hour;
            table.removeIf(commit -> retentionMs >= 0 && hour(commit, false) < now - KEPT_HOURS);
        }
    }

    private static TableVersion version(List<TableFile> files) {
        return new TableVersion(
                "rows", 1, new TreeMap<>(Map.of(TableVersion.FIRST_SCHEMA, TableColumns.INITIAL)), List.of(), files);
    }

    private static TableFile ofRows(String name, long rows, Map<String, Long> deletes) {
        return new TableFile(
                new DataFile(name, 1_000, rows, Map.of(), List.of(4L)), 0, List.of(), Map.of(), 1, 0, 1, deletes);
    }

    @Test
    void rewritesAFileOnceMostOfItsRowsAreDeleted() {
        TableFile data = ofRows("a", 10_000, Map.of());

        assertThat(MergePlan.of(version(List.of(data, ofRows("d", 9_000, Map.of("a", 9_000L)))), true, -1))
                .containsExactly(data);
        assertThat(MergePlan.of(version(List.of(data, ofRows("d", 4_000, Map.of("a", 4_000L)))), true, -1))
                .isEmpty();
    }

    @Test
    void rowsLeaveInTimeHoweverSmallTheirFilesAre() {
        live(KEPT_HOURS * HOUR_MS);

        assertThat(hour(table.get(0), true)).isGreaterThanOrEqualTo(HOURS - KEPT_HOURS * 5 / 4);
        assertThat(table).hasSizeLessThan(80);
    }

    @Test
    void aTableThatKeepsItsRowsHasFewFiles() {
        live(-1);

        assertThat(hour(table.get(0), true)).isZero();
        assertThat(table).hasSizeLessThan(30);
    }
}
