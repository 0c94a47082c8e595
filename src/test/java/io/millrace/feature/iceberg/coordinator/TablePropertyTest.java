package io.millrace.feature.iceberg.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.CoordinatorDriver;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.feature.iceberg.coordinator.TableCommand.Append;
import io.millrace.feature.iceberg.coordinator.TableCommand.Content;
import io.millrace.feature.iceberg.coordinator.TableCommand.Replace;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableSnapshot;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/**
 * Random lives of a table: writers that are replaced and go on with what they believe, commits that come late or twice or whose answer is lost,
 * coordinators that die, logs that are compacted, files that are merged, snapshots that expire. Every record is in the table exactly once.
 */
class TablePropertyTest {
    private static final TableEventCodec CODEC = new TableEventCodec();
    private static final TopicId TOPIC = new TopicId(1, 2);
    private static final int PARTITIONS = 3;
    private static final SnapshotRetention HASTY = new SnapshotRetention(2_000, 3, 30, 1_000);

    private final CoordinatorDriver<TableEvent, TableCoordinator> tables =
            new CoordinatorDriver<>(TableCoordinator::new, TablePropertyTest::throughTheLog);
    private final long[] ends = new long[PARTITIONS];
    private final Map<String, Set<String>> contents = new HashMap<>();
    private final List<TableCommand<Outcome<TopicTable>>> late = new ArrayList<>();
    private final List<TopicTable> beliefs = new ArrayList<>();
    private int files;

    private static TableEvent throughTheLog(TableEvent event) {
        EncodedEvent encoded = CODEC.encode(event);
        return CODEC.decode(encoded.key(), encoded.value()).orElseThrow();
    }

    @RepeatedTest(12)
    void hasEachRecordOnce(RepetitionInfo repetition) {
        Random random = Seeds.random("TablePropertyTest", repetition.getCurrentRepetition());
        beliefs.add(begin());
        for (int step = 0; step < 300; step++) {
            tables.advanceMs(random.nextInt(200));
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> ends[random.nextInt(PARTITIONS)] += random.nextInt(5);
                case 3 -> beliefs.add(begin());
                case 4 -> tables.failOver();
                case 5 -> {
                    compact();
                    tables.failOver();
                }
                case 6 ->
                    tables.send(new TableCommand.CleanUp(TOPIC, HASTY, -1)).reply();
                case 7 -> sendLate(random);
                case 8 -> decide(random, merge(belief(random), random));
                default -> decide(random, append(belief(random), random));
            }
            assertThat(records(begin().rows())).as("step %d", step).isEqualTo(committed(begin()));
        }
        assertThat(begin().rows().snapshots().size()).isLessThanOrEqualTo(60);
    }

    private TopicTable begin() {
        return granted(tables.send(new TableCommand.CreateTable(TOPIC, "orders", "rows", "rejected", false))
                        .reply())
                .orElseThrow();
    }

    private static Optional<TopicTable> granted(Outcome<TopicTable> outcome) {
        return outcome instanceof Outcome.Done<TopicTable> done ? Optional.of(done.value()) : Optional.empty();
    }

    private TopicTable belief(Random random) {
        return random.nextInt(3) == 0 ? beliefs.get(random.nextInt(beliefs.size())) : begin();
    }

    /** Some commits arrive much later, some twice, and of some the writer never hears. */
    private void decide(Random random, Optional<? extends TableCommand<Outcome<TopicTable>>> command) {
        if (command.isEmpty()) {
            return;
        }
        if (random.nextInt(6) == 0) {
            late.add(command.get());
        }
        if (random.nextInt(6) > 0) {
            granted(tables.send(command.get()).reply())
                    .filter(heard -> random.nextInt(6) > 0)
                    .ifPresent(beliefs::add);
        }
    }

    private void sendLate(Random random) {
        if (!late.isEmpty()) {
            tables.send(late.get(random.nextInt(late.size()))).reply();
        }
    }

    private Optional<Append> append(TopicTable belief, Random random) {
        List<OffsetRange> ranges = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            TableHead.EndOffset end = belief.head().endOffsets().get(partition);
            long from = end == null ? 0 : end.offset();
            long to = from + random.nextInt((int) Math.max(1, ends[partition] - from + 1));
            if (to > from) {
                ranges.add(new OffsetRange(partition, from, to, 1));
            }
        }
        return ranges.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Append(TOPIC, belief.rows().schemas().lastKey(), ranges, translate(belief, ranges), 1));
    }

    private Optional<Replace> merge(TopicTable belief, Random random) {
        List<TableFile> current = belief.rows().currentFiles();
        if (current.size() < 2) {
            return Optional.empty();
        }
        int from = random.nextInt(current.size() - 1);
        List<TableFile> merged = current.subList(from, from + 2 + random.nextInt(current.size() - from - 1));
        List<OffsetRange> ranges =
                merged.stream().flatMap(file -> file.ranges().stream()).toList();
        Set<String> names = merged.stream().map(file -> file.file().name()).collect(Collectors.toSet());
        return Optional.of(new Replace(
                TOPIC, belief.rows().schemas().lastKey(), names, Set.of(), ranges, translate(belief, ranges)));
    }

    private Content translate(TopicTable belief, List<OffsetRange> ranges) {
        Set<String> records = new TreeSet<>();
        for (OffsetRange range : ranges) {
            for (long offset = range.fromInclusive(); offset < range.toExclusive(); offset++) {
                records.add(range.partition() + ":" + offset);
            }
        }
        String name = "file" + files++;
        contents.put(name, records);
        DataFile file = new DataFile(name, 1_000, records.size(), Map.of(), List.of(4L));
        return new Content(belief.rows().columns(), List.of(file), List.of(), Map.of(), Set.of(), null);
    }

    private List<String> records(TableVersion version) {
        return version.currentFiles().stream()
                .flatMap(file -> contents.getOrDefault(file.file().name(), Set.of()).stream())
                .sorted()
                .toList();
    }

    private static List<String> committed(TopicTable table) {
        List<String> records = new ArrayList<>();
        table.head().endOffsets().forEach((partition, end) -> {
            for (long offset = 0; offset < end.offset(); offset++) {
                records.add(partition + ":" + offset);
            }
        });
        assertThat(table.rows()
                        .currentSnapshot()
                        .map(TableSnapshot::summary)
                        .map(summary -> summary.get("total-records")))
                .isEqualTo(records.isEmpty() ? Optional.empty() : Optional.of(Integer.toString(records.size())));
        return records.stream().sorted().toList();
    }

    /** Keeps the last record of each key, and no tombstones. */
    private void compact() {
        Map<ByteBuffer, TableEvent> last = new LinkedHashMap<>();
        for (TableEvent event : tables.log()) {
            ByteBuffer key = CODEC.encode(event).key();
            last.remove(key);
            last.put(key, event);
        }
        tables.log().clear();
        last.values().stream()
                .filter(event -> CODEC.encode(event).value() != null)
                .forEach(tables.log()::add);
    }
}
