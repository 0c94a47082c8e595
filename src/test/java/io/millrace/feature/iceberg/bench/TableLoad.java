package io.millrace.feature.iceberg.bench;

import io.millrace.common.Outcome;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.DataFileFactory.NewFile;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.rows.RangeTranslation.Translated;
import io.millrace.feature.iceberg.table.rows.RangeTranslator;
import io.millrace.feature.schemas.format.SchemaFormats;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.feature.schemas.type.WireFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * What it costs to turn records into data files, by format: records and megabytes in a second of processor time. The arguments are rounds and
 * records in each; a small heap ({@code -Xmx}) shows what memory it needs.
 */
public final class TableLoad {
    private static final Map<SchemaType, String> SCHEMAS =
            Map.of(SchemaType.AVRO, """
            {"type":"record","name":"Order","fields":[
              {"name":"id","type":"long"},{"name":"city","type":"string"},{"name":"customer","type":"string"},
              {"name":"amount","type":"double"},{"name":"count","type":"int"},{"name":"paid","type":"boolean"},
              {"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}},{"name":"note","type":["null","string"]}]}""", SchemaType.PROTOBUF, """
            syntax = "proto3"; message Order { int64 id = 1; string city = 2; string customer = 3; double amount = 4; int32 count = 5;
              bool paid = 6; int64 at = 7; optional string note = 8; }""", SchemaType.JSON, """
            {"type":"object","additionalProperties":false,"properties":{"id":{"type":"integer"},"city":{"type":"string"},
              "customer":{"type":"string"},"amount":{"type":"number"},"count":{"type":"integer"},"paid":{"type":"boolean"},
              "at":{"type":"integer"},"note":{"type":["string","null"]}}}""");

    private TableLoad() {}

    public static void main(String[] arguments) throws IOException {
        int rounds = Integer.parseInt(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        for (SchemaType type : SchemaType.values()) {
            ParsedSchema schema = SchemaFormats.parse(
                            new SchemaText(type, SCHEMAS.get(type), List.of()), ReferenceLookup.NONE)
                    .orElseThrow();
            List<ByteBuffer> records = records(schema);
            for (int round = 1; round <= rounds; round++) {
                run(type, schema, records, count);
            }
        }
    }

    private static List<ByteBuffer> records(ParsedSchema schema) {
        Random random = new Random(7);
        List<ByteBuffer> records = new ArrayList<>();
        for (int index = 0; index < 20_000; index++) {
            String json = String.format(
                    Locale.ROOT,
                    "{\"id\":%s,\"city\":\"city %s\",\"customer\":\"c%08x\",\"amount\":%s.25,\"count\":%s,\"paid\":%s,\"at\":%s,\"note\":%s}",
                    index,
                    random.nextInt(1000),
                    random.nextInt(),
                    random.nextInt(100_000),
                    random.nextInt(10),
                    random.nextBoolean(),
                    Long.toString(1_790_000_000_000L + index),
                    random.nextInt(10) == 0 ? "\"as soon as possible\"" : "null");
            byte[] encoded = schema.encode(json, JsonNotation.PLAIN).orElseThrow();
            records.add(ByteBuffer.wrap(WireFormat.withId(1, encoded)));
        }
        return records;
    }

    private static void run(SchemaType type, ParsedSchema schema, List<ByteBuffer> records, int count)
            throws IOException {
        DataFileFactory files = () -> new NewFile("file", OutputStream.nullOutputStream());
        long bytes = 0;
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Translated translated;
        try (RangeTranslator range =
                new RangeTranslator(TableColumns.INITIAL, files, files, tag -> Outcome.done(schema))) {
            for (int offset = 0; offset < count; offset++) {
                ByteBuffer value = records.get(offset % records.size());
                bytes += value.remaining();
                range.add(0, offset, 1_790_000_000_000L + offset, null, value, List.of());
            }
            translated = range.finish();
        }
        double seconds = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "%s: %,d records of %d B in %.2f s: %,.0f a second, %.1f MB/s; %d B a record in the file%n",
                type,
                count,
                bytes / count,
                seconds,
                count / seconds,
                bytes / seconds / 1e6,
                translated.files().get(0).sizeBytes() / count);
    }
}
