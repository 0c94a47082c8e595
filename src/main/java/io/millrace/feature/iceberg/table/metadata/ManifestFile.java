package io.millrace.feature.iceberg.table.metadata;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.millrace.feature.iceberg.table.ColumnsJson;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFile.ColumnMetrics;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes Iceberg manifests, which list data files and their column metrics. Stateless. */
final class ManifestFile {
    static final int EXISTING = 0;
    static final int ADDED = 1;

    private static final int DATA = 0;
    private static final int POSITION_DELETES = 1;

    /** The field IDs come from the Iceberg spec. Readers resolve fields by ID. */
    private static final String SCHEMA = """
            {"type":"record","name":"manifest_entry","fields":[\
            {"name":"status","type":"int","field-id":0},\
            {"name":"snapshot_id","type":["null","long"],"default":null,"field-id":1},\
            {"name":"sequence_number","type":["null","long"],"default":null,"field-id":3},\
            {"name":"file_sequence_number","type":["null","long"],"default":null,"field-id":4},\
            {"name":"data_file","field-id":2,"type":{"type":"record","name":"r2","fields":[\
            {"name":"content","type":"int","field-id":134},\
            {"name":"file_path","type":"string","field-id":100},\
            {"name":"file_format","type":"string","field-id":101},\
            {"name":"partition","field-id":102,"type":{"type":"record","name":"r102","fields":[]}},\
            {"name":"record_count","type":"long","field-id":103},\
            {"name":"file_size_in_bytes","type":"long","field-id":104},\
            """
            + map("column_sizes", 108, 117, "long")
            + map("value_counts", 109, 119, "long")
            + map("null_value_counts", 110, 121, "long")
            + map("nan_value_counts", 137, 138, "long")
            + map("lower_bounds", 125, 126, "bytes")
            + map("upper_bounds", 128, 129, "bytes")
            + """
            {"name":"key_metadata","type":["null","bytes"],"default":null,"field-id":131},\
            {"name":"split_offsets","type":["null",{"type":"array","items":"long","element-id":133}],"default":null,"field-id":132},\
            {"name":"equality_ids","type":["null",{"type":"array","items":"int","element-id":136}],"default":null,"field-id":135},\
            {"name":"sort_order_id","type":["null","int"],"default":null,"field-id":140}\
            ]}}]}""";

    private ManifestFile() {}

    /** A map with integer keys is encoded as an array of pairs in Avro. */
    private static String map(String name, int id, int keyId, String valueType) {
        String pair = "k" + keyId + "_v" + (keyId + 1);
        return "{\"name\":\"" + name + "\",\"field-id\":" + id + ",\"default\":null,\"type\":[\"null\","
                + "{\"type\":\"array\",\"logicalType\":\"map\",\"items\":{\"type\":\"record\",\"name\":\"" + pair
                + "\",\"fields\":[{\"name\":\"key\",\"type\":\"int\",\"field-id\":" + keyId
                + "},{\"name\":\"value\",\"type\":\"" + valueType + "\",\"field-id\":" + (keyId + 1) + "}]}}]},";
    }

    /** @param location the table location */
    static ByteBuffer write(TableVersion table, ManifestPart part, String location) {
        List<TableFile> files = part.files(table);
        // Use the schema of the manifest's own files, so that its bytes stay the same when the table evolves.
        int schemaId = files.stream().mapToInt(TableFile::schemaId).max().orElse(TableVersion.FIRST_SCHEMA);
        ObjectNode schema = ColumnsJson.schema(table.columns(schemaId)).put("schema-id", schemaId);
        Map<String, String> header = Map.of(
                "schema",
                schema.toString(),
                "schema-id",
                Integer.toString(schemaId),
                "partition-spec",
                "[]",
                "partition-spec-id",
                "0",
                "format-version",
                "2",
                "content",
                part.isDeletes() ? "deletes" : "data");
        int status = part.isNew() ? ADDED : EXISTING;
        return AvroFile.of(SCHEMA, header, files, (out, file) -> entry(out, table, file, status, location));
    }

    private static void entry(AvroBytes out, TableVersion table, TableFile file, int status, String location) {
        long sequence = file.addedSequence();
        out.writeLong(status)
                .valueBranch()
                .writeLong(table.snapshotId(sequence))
                .valueBranch()
                .writeLong(sequence)
                .valueBranch()
                .writeLong(sequence);
        DataFile data = file.file();
        out.writeLong(file.isDeleteFile() ? POSITION_DELETES : DATA)
                .writeString(TablePaths.ofData(location, data.name()))
                .writeString("PARQUET")
                .writeLong(data.rowCount())
                .writeLong(data.sizeBytes());
        counts(out, data, ColumnMetrics::sizeBytes);
        counts(out, data, ColumnMetrics::valueCount);
        counts(out, data, ColumnMetrics::nullCount);
        counts(out, data, ColumnMetrics::nanCount);
        bounds(out, data, ColumnMetrics::lowerBound);
        bounds(out, data, ColumnMetrics::upperBound);
        out.nullBranch();
        out.valueBranch().array(data.splitOffsets(), AvroBytes::writeLong);
        out.nullBranch().nullBranch();
    }

    private static void counts(AvroBytes out, DataFile file, Function<ColumnMetrics, Long> count) {
        columns(
                out,
                file,
                metrics -> count.apply(metrics) >= 0,
                (values, metrics) -> values.writeLong(count.apply(metrics)));
    }

    private static void bounds(AvroBytes out, DataFile file, Function<ColumnMetrics, ByteBuffer> bound) {
        columns(
                out,
                file,
                metrics -> bound.apply(metrics) != null,
                (values, metrics) -> values.bytes(bound.apply(metrics)));
    }

    private static void columns(
            AvroBytes out,
            DataFile file,
            Predicate<ColumnMetrics> isKnown,
            java.util.function.BiConsumer<AvroBytes, ColumnMetrics> write) {
        Map<Integer, ColumnMetrics> known = file.metrics().entrySet().stream()
                .filter(column -> isKnown.test(column.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, TreeMap::new));
        out.valueBranch().array(List.copyOf(known.entrySet()), (pairs, column) -> {
            pairs.writeLong(column.getKey());
            write.accept(pairs, column.getValue());
        });
    }
}
