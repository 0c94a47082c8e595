package io.millrace.feature.iceberg.table.metadata;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes Iceberg manifest lists, which name the manifests of one snapshot. Stateless. */
final class ManifestList {
    private static final String SCHEMA = """
            {"type":"record","name":"manifest_file","fields":[\
            {"name":"manifest_path","type":"string","field-id":500},\
            {"name":"manifest_length","type":"long","field-id":501},\
            {"name":"partition_spec_id","type":"int","field-id":502},\
            {"name":"content","type":"int","field-id":517},\
            {"name":"sequence_number","type":"long","field-id":515},\
            {"name":"min_sequence_number","type":"long","field-id":516},\
            {"name":"added_snapshot_id","type":"long","field-id":503},\
            {"name":"added_files_count","type":"int","field-id":504},\
            {"name":"existing_files_count","type":"int","field-id":505},\
            {"name":"deleted_files_count","type":"int","field-id":506},\
            {"name":"added_rows_count","type":"long","field-id":512},\
            {"name":"existing_rows_count","type":"long","field-id":513},\
            {"name":"deleted_rows_count","type":"long","field-id":514},\
            {"name":"partitions","default":null,"field-id":507,"type":["null",{"type":"array","element-id":508,"items":\
            {"type":"record","name":"r508","fields":[\
            {"name":"contains_null","type":"boolean","field-id":509},\
            {"name":"contains_nan","type":["null","boolean"],"default":null,"field-id":518},\
            {"name":"lower_bound","type":["null","bytes"],"default":null,"field-id":510},\
            {"name":"upper_bound","type":["null","bytes"],"default":null,"field-id":511}]}}]},\
            {"name":"key_metadata","type":["null","bytes"],"default":null,"field-id":519}\
            ]}""";

    private ManifestList() {}

    /** Supplies the manifest lengths that the list must include. */
    @FunctionalInterface
    interface Lengths {
        long of(ManifestPart part);
    }

    private record Listed(ManifestPart part, long lengthBytes, int files, long rows, long firstSequence) {}

    static ByteBuffer write(TableVersion table, long sequence, String location, Lengths lengths) {
        List<Listed> manifests = new ArrayList<>();
        for (ManifestPart part : ManifestPart.of(table, sequence)) {
            List<TableFile> files = part.files(table);
            long rows = files.stream().mapToLong(file -> file.file().rowCount()).sum();
            manifests.add(new Listed(
                    part, lengths.of(part), files.size(), rows, files.get(0).addedSequence()));
        }
        Map<String, String> header = Map.of(
                "snapshot-id",
                Long.toString(table.snapshotId(sequence)),
                "parent-snapshot-id",
                sequence == 1 ? "null" : Long.toString(table.snapshotId(sequence - 1)),
                "sequence-number",
                Long.toString(sequence),
                "format-version",
                "2");
        return AvroFile.of(SCHEMA, header, manifests, (out, manifest) -> entry(out, table, manifest, location));
    }

    private static void entry(AvroBytes out, TableVersion table, Listed manifest, String location) {
        ManifestPart part = manifest.part();
        boolean isNew = part.isNew();
        out.writeString(TablePaths.ofMetadata(location, part.name()))
                .writeLong(manifest.lengthBytes())
                .writeLong(0)
                .writeLong(part.isDeletes() ? 1 : 0)
                .writeLong(part.toSequence())
                .writeLong(manifest.firstSequence())
                .writeLong(table.snapshotId(part.toSequence()))
                .writeLong(isNew ? manifest.files() : 0)
                .writeLong(isNew ? 0 : manifest.files())
                .writeLong(0)
                .writeLong(isNew ? manifest.rows() : 0)
                .writeLong(isNew ? 0 : manifest.rows())
                .writeLong(0);
        out.valueBranch().array(List.of(), (none, nothing) -> {});
        out.nullBranch();
    }
}
