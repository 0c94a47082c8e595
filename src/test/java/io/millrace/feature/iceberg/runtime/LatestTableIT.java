package io.millrace.feature.iceberg.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.CoordinatorDriver;
import io.millrace.feature.iceberg.DuckDb;
import io.millrace.feature.iceberg.coordinator.SnapshotRetention;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TableCommand.Content;
import io.millrace.feature.iceberg.coordinator.TableCoordinator;
import io.millrace.feature.iceberg.coordinator.TableEvent;
import io.millrace.feature.iceberg.coordinator.TableEventCodec;
import io.millrace.feature.iceberg.coordinator.TableHead;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.latest.DeleteFiles;
import io.millrace.feature.iceberg.table.latest.RowDeletes;
import io.millrace.feature.iceberg.table.merge.FileMerge;
import io.millrace.feature.iceberg.table.metadata.Deletes;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableSnapshot;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import io.millrace.feature.iceberg.table.rows.RangeTranslation.Translated;
import io.millrace.feature.iceberg.table.rows.RangeTranslator;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tables with one row a key are what a plain map is, after random changes, nulls, merges and commits that come between. DuckDB
 * reads the files; it takes away the deleted rows as engines do.
 */
@Tag("slow")
class LatestTableIT {
    private static final TopicId TOPIC = new TopicId(1, 2);
    private static final String PLACE = "s3://place";
    private static final TableEventCodec CODEC = new TableEventCodec();
    private static final int PARTITIONS = 2;

    private Path directory = Path.of("");

    private final CoordinatorDriver<TableEvent, TableCoordinator> tables = new CoordinatorDriver<>(
            TableCoordinator::new,
            event -> CODEC.decode(CODEC.encode(event).key(), CODEC.encode(event).value())
                    .orElseThrow());
    private final List<List<Change>> log = new ArrayList<>();
    private final TreeMap<String, String> map = new TreeMap<>();
    private long nextOffset;
    private int files;

    private record Change(long offset, String key, @Nullable String value) {}

    @SeededTest(rounds = 2, longRounds = 6)
    void isWhatAMapIs(int repetition, @TempDir Path home) throws Exception {
        directory = home;
        Random random = Seeds.random("isWhatAMapIs", repetition);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            log.add(new ArrayList<>());
        }
        try (DuckDb duck = new DuckDb()) {
            for (int step = 0; step < 60; step++) {
                switch (random.nextInt(6)) {
                    case 0, 1 -> merge(random);
                    case 2 ->
                        tables.send(new TableCommand.CleanUp(TOPIC, new SnapshotRetention(0, 1, 3, 0), -1))
                                .reply();
                    default -> {
                        change(random);
                        append(table());
                    }
                }
                assertThat(read(duck)).as("step %d", step).isEqualTo(map);
                assertMetadataIsExact(table().rows());
            }
        }
    }

    /** ClickHouse counts rows from the summary, and Polars finds the deletes of a data file by their bounds. */
    private void assertMetadataIsExact(TableVersion version) {
        version.currentSnapshot()
                .map(TableSnapshot::summary)
                .ifPresent(summary -> assertThat(Long.parseLong(summary.get("total-records"))
                                - Long.parseLong(summary.get("total-position-deletes")))
                        .isEqualTo(map.size()));
        version.currentFiles().stream().filter(TableFile::isDeleteFile).forEach(file -> {
            DataFile.ColumnMetrics paths =
                    Objects.requireNonNull(file.file().metrics().get(TableColumns.DELETED_PATH_ID));
            assertThat(file.deletes().keySet())
                    .singleElement()
                    .satisfies(name -> assertThat(paths.lowerBound())
                            .isEqualTo(paths.upperBound())
                            .isEqualTo(UTF_8.encode(PLACE + "/data/" + name)));
        });
    }

    private void change(Random random) {
        for (int left = random.nextInt(12); left > 0; left--) {
            int partition = random.nextInt(PARTITIONS);
            String key = "k" + random.nextInt(15);
            String value = random.nextInt(4) == 0 ? null : "v" + nextOffset;
            log.get(partition).add(new Change(nextOffset++, key, value));
            if (value == null) {
                map.remove(partition + key);
            } else {
                map.put(partition + key, value);
            }
        }
    }

    private TopicTable table() {
        return granted(tables.send(new TableCommand.CreateTable(TOPIC, "orders", "rows", "rejected", true))
                .reply());
    }

    private static <T> T granted(Outcome<T> outcome) {
        if (outcome instanceof Outcome.Done<T> done) {
            return done.value();
        }
        throw new AssertionError(outcome.toString());
    }

    private void append(TopicTable table) throws IOException {
        List<PlannedRange> plan = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            TableHead.EndOffset end = table.head().endOffsets().get(partition);
            long from = end == null ? 0 : end.offset();
            List<Change> changes = log.get(partition);
            long to = changes.isEmpty() ? 0 : changes.get(changes.size() - 1).offset() + 1;
            if (to > from) {
                plan.add(new PlannedRange(partition, from, to));
            }
        }
        if (plan.isEmpty()) {
            return;
        }
        try (RangeTranslator translation = translate(table, plan)) {
            Translated content = translation.finish();
            Deletes deletes =
                    RowDeletes.of(content.files(), translation.latestRows().orElseThrow(), deletes(table));
            granted(tables.send(new TableCommand.Append(
                            TOPIC, table.rows().schemas().lastKey(), ranges(plan), content(content, deletes), 1))
                    .reply());
        }
    }

    /** Merges any run of files. Sometimes records arrive meanwhile, and sometimes the delete files are rewritten. */
    private void merge(Random random) throws IOException {
        TopicTable table = table();
        List<TableFile> data = table.rows().currentFilesInOrder().stream()
                .filter(file -> !file.isDeleteFile())
                .toList();
        if (data.isEmpty()) {
            return;
        }
        int from = random.nextInt(data.size());
        List<TableFile> chosen = data.subList(from, from + 1 + random.nextInt(data.size() - from));
        FileMerge merged = FileMerge.write(
                table.rows().columns(), chosen, deletes(table)::deletedRows, true, this::part, newFiles());
        if (random.nextInt(3) == 0) {
            change(random);
            append(table);
        }
        if (random.nextInt(3) == 0) {
            granted(tables.send(TableCommand.Replace.forMerge(
                            table(),
                            List.of(),
                            List.of(),
                            false,
                            deletes(table()).split()))
                    .reply());
        }
        TopicTable after = granted(tables.send(TableCommand.Replace.forMerge(
                        table(), merged.inputs(), merged.output(), false, merged.deletesSince(deletes(table()))))
                .reply());
        assertThat(after.rows().currentSnapshot().orElseThrow().operation()).isEqualTo(TableSnapshot.Operation.REPLACE);
    }

    private RangeTranslator translate(TopicTable table, List<PlannedRange> plan) throws IOException {
        RangeTranslator translation = new RangeTranslator(
                table.rows().columns(),
                newFiles(),
                newFiles(),
                tag -> Outcome.refused(Reason.INVALID_RECORD, "There is none."),
                true);
        for (PlannedRange range : plan) {
            for (Change change : log.get(range.partition())) {
                if (change.offset() >= range.fromInclusive() && change.offset() < range.toExclusive()) {
                    translation.add(
                            range.partition(),
                            change.offset(),
                            change.offset(),
                            ByteBuffer.wrap(change.key().getBytes(UTF_8)),
                            change.value() == null
                                    ? null
                                    : ByteBuffer.wrap(change.value().getBytes(UTF_8)),
                            List.of());
                }
            }
        }
        return translation;
    }

    private DeleteFiles deletes(TopicTable table) {
        return new DeleteFiles(table.rows(), PLACE, this::part, newFiles());
    }

    private ByteBuffer part(String name, long position, int length) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(directory.resolve(name))).slice((int) position, length);
    }

    private DataFileFactory newFiles() {
        return () -> {
            String name = files++ + ".parquet";
            return new DataFileFactory.NewFile(name, Files.newOutputStream(directory.resolve(name)));
        };
    }

    private static List<OffsetRange> ranges(List<PlannedRange> plan) {
        return plan.stream()
                .map(range -> new OffsetRange(range.partition(), range.fromInclusive(), range.toExclusive(), 1))
                .toList();
    }

    private static Content content(Translated content, Deletes deletes) {
        return new Content(
                content.columns(), content.files(), content.rejected(), content.reasons(), content.schemas(), deletes);
    }

    private Map<String, String> read(DuckDb duck) throws Exception {
        TreeMap<String, String> found = new TreeMap<>();
        TopicTable table = table();
        String rows = names(table, false);
        String deletes = names(table, true);
        if (rows.isEmpty()) {
            return found;
        }
        String deleted = deletes.isEmpty()
                ? "false"
                : "EXISTS (SELECT 1 FROM read_parquet([" + deletes
                        + "]) d WHERE d.pos = r.file_row_number AND d.file_path = '" + PLACE
                        + "/data/' || parse_filename(r.filename))";
        for (List<@Nullable Object> row :
                duck.rows("SELECT r.kafka_partition || r.kafka_key, r.value FROM read_parquet([" + rows
                        + "], union_by_name = true, filename = true, file_row_number = true) r WHERE NOT " + deleted)) {
            assertThat(found.put((String) row.get(0), (String) row.get(1)))
                    .as("a key has one row")
                    .isNull();
        }
        return found;
    }

    private String names(TopicTable table, boolean isDeletes) {
        return table.rows().currentFiles().stream()
                .filter(file -> file.isDeleteFile() == isDeletes)
                .map(file -> "'" + directory.resolve(file.file().name()) + "'")
                .collect(Collectors.joining(","));
    }
}
