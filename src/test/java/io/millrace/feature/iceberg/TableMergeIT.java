package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.merge.FileMerge;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.rows.RangeTranslation.Translated;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A merge never changes data. Records of random schema versions are committed and merged in random steps. DuckDB must read the same rows as from
 * one file that was written directly with the final columns.
 */
@Tag("slow")
class TableMergeIT {
    private static final String VALUES = "* EXCLUDE (kafka_offset, kafka_timestamp)";

    @TempDir
    @SuppressWarnings("NullAway.Init") // Injected by JUnit.
    Path directory;

    private int files;

    @RepeatedTest(25)
    void mergeNeverChangesData(RepetitionInfo repetition) throws Exception {
        Random random = Seeds.random("mergeNeverChangesData", repetition.getCurrentRepetition());
        RandomAvro avro = new RandomAvro(random);
        Schema full = avro.record();
        List<byte[]> records = new ArrayList<>();
        List<TableFile> table = new ArrayList<>();
        try (TranslatedTopic topic = new TranslatedTopic(directory);
                DuckDb duck = new DuckDb()) {
            for (int commit = 0; commit < 6; commit++) {
                Schema version = version(full, random);
                int id = topic.schema(SchemaType.AVRO, version.toString());
                for (int left = 1 + random.nextInt(random.nextInt(30) == 0 ? 10_000 : 40); left > 0; left--) {
                    byte[] record = WireFormat.withId(id, TableRowsIT.encoded(version, avro.value(version)));
                    records.add(record);
                    topic.add(null, record);
                }
                Translated translated = topic.commit();
                translated.files().forEach(file -> table.add(inTable(file)));
                if (random.nextBoolean()) {
                    List<TableFile> tail = table.subList(random.nextInt(table.size()), table.size());
                    DataFile merged = merge(translated.columns(), tail, file -> new BitSet());
                    tail.clear();
                    table.add(inTable(merged));
                }
            }
            for (byte[] record : records) {
                topic.add(null, record);
            }
            Translated direct = topic.commit();

            DataFile merged = merge(direct.columns(), table, file -> new BitSet());
            BitSet skipped = new BitSet();
            random.ints(records.size() / 2, 1, records.size()).forEach(skipped::set);
            DataFile thinned = merge(direct.columns(), List.of(inTable(merged)), file -> skipped);

            List<List<@Nullable Object>> expected =
                    read(duck, VALUES, direct.files().get(0));
            assertThat(expected).hasSameSizeAs(records);
            assertThat(read(duck, VALUES, merged)).as("%s", full).isEqualTo(expected);
            List<Integer> kept = IntStream.range(0, records.size())
                    .filter(row -> !skipped.get(row))
                    .boxed()
                    .toList();
            assertThat(read(duck, VALUES, thinned))
                    .as("%s", full)
                    .isEqualTo(kept.stream().map(expected::get).toList());
            assertThat(read(duck, "kafka_offset, epoch_ms(kafka_timestamp)", thinned))
                    .isEqualTo(kept.stream()
                            .map(row -> List.of((long) row, 1_700_000_000_000L + row))
                            .toList());
        }
    }

    @Test
    void mergesFilesWithSeveralRowGroups() throws Exception {
        try (TranslatedTopic topic = new TranslatedTopic(directory);
                DuckDb duck = new DuckDb()) {
            for (int row = 0; row < 6_000; row++) {
                topic.add("k" + row % 7, row + "x".repeat(1_000));
            }
            Translated translated = topic.commit();
            DataFile file = translated.files().get(0);
            BitSet odd = new BitSet();
            IntStream.range(0, 3_000).forEach(row -> odd.set(2 * row + 1));

            DataFile merged = merge(translated.columns(), List.of(inTable(file)), any -> odd);

            assertThat(file.splitOffsets()).hasSizeGreaterThan(2);
            assertThat(read(duck, "*", merged))
                    .isEqualTo(duck.rows("SELECT * FROM '" + file.name() + "' WHERE kafka_offset % 2 = 0"));
        }
    }

    @Test
    void doesNotMergeACorruptFile() throws Exception {
        try (TranslatedTopic topic = new TranslatedTopic(directory)) {
            topic.add("key", "value");
            Translated translated = topic.commit();
            Path path = Path.of(translated.files().get(0).name());
            byte[] bytes = Files.readAllBytes(path);
            bytes[
                    (int) Objects.requireNonNull(
                                    translated.files().get(0).metrics().get(TableColumns.PARTITION_ID))
                            .sizeBytes()] ^= 1;
            Files.write(path, bytes);

            assertThatThrownBy(() -> merge(
                            translated.columns(),
                            List.of(inTable(translated.files().get(0))),
                            file -> new BitSet()))
                    .hasMessageContaining("invalid checksum");
        }
    }

    /** The schema with some fields left out at any depth, and some types narrower. */
    private static Schema version(Schema schema, Random random) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            int precision =
                    Math.max(1, decimal.getScale() + random.nextInt(decimal.getPrecision() - decimal.getScale() + 1));
            return LogicalTypes.decimal(precision, decimal.getScale()).addToSchema(Schema.create(Schema.Type.BYTES));
        }
        boolean narrows = schema.getLogicalType() == null && random.nextBoolean();
        return switch (schema.getType()) {
            case RECORD -> {
                List<Schema.Field> fields = new ArrayList<>(schema.getFields());
                Collections.shuffle(fields, random);
                yield Schema.createRecord(
                        schema.getName(),
                        null,
                        null,
                        false,
                        fields.stream()
                                .limit(1L + random.nextInt(fields.size()))
                                .map(field -> new Schema.Field(field.name(), version(field.schema(), random)))
                                .toList());
            }
            case ARRAY -> Schema.createArray(version(schema.getElementType(), random));
            case MAP -> Schema.createMap(version(schema.getValueType(), random));
            case UNION ->
                Schema.createUnion(schema.getTypes().stream()
                        .map(type -> version(type, random))
                        .toList());
            case LONG -> narrows ? Schema.create(Schema.Type.INT) : schema;
            case DOUBLE -> narrows ? Schema.create(Schema.Type.FLOAT) : schema;
            default -> schema;
        };
    }

    private static TableFile inTable(DataFile file) {
        return new TableFile(file, 0, List.of(), Map.of(), 1, 0, 0, Map.of());
    }

    private DataFile merge(TableColumns columns, List<TableFile> inputs, FileMerge.SkippedRows skipped)
            throws IOException {
        Path path = directory.resolve("merged-" + files++ + ".parquet");
        return FileMerge.write(
                        columns,
                        inputs,
                        skipped,
                        false,
                        (name, position, length) -> ByteBuffer.wrap(Files.readAllBytes(Path.of(name)))
                                .slice((int) position, length),
                        () -> new DataFileFactory.NewFile(path.toString(), Files.newOutputStream(path)))
                .output()
                .get(0);
    }

    private static List<List<@Nullable Object>> read(DuckDb duck, String select, DataFile file) throws SQLException {
        return duck.rows("SELECT " + select + " FROM '" + file.name() + "'");
    }
}
