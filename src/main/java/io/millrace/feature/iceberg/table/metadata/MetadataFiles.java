package io.millrace.feature.iceberg.table.metadata;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates a table's metadata files on demand. The content under a name never changes. Thread-safe because it has no
 * state of its own.
 */
public final class MetadataFiles {
    private static final Pattern METADATA = Pattern.compile("(\\d{1,18})-(\\d{1,18})\\.metadata\\.json");
    private static final Pattern LIST = Pattern.compile("snap-(\\d{1,18})\\.avro");

    private final String location;
    private final ManifestLengths lengths;

    /** @param location the table location, without a trailing slash */
    public MetadataFiles(String location, ManifestLengths lengths) {
        this.location = location;
        this.lengths = lengths;
    }

    /** Returns the table metadata for a load request. */
    public ObjectNode current(TableVersion table) {
        return TableMetadata.of(table, table.listedSnapshots(), table.schemas().lastKey(), location);
    }

    /**
     * Returns the location of the current metadata file. For an empty table, the name has the schema ID in place of the
     * oldest snapshot.
     */
    public String currentLocation(TableVersion table) {
        List<TableSnapshot> listed = table.listedSnapshots();
        long newest = listed.isEmpty() ? 0 : listed.get(listed.size() - 1).sequence();
        long oldest =
                listed.isEmpty() ? table.schemas().lastKey() : listed.get(0).sequence();
        return TablePaths.ofMetadata(location, oldest + "-" + newest + ".metadata.json");
    }

    static String manifestListName(long sequence) {
        return "snap-" + sequence + ".avro";
    }

    /**
     * Returns the content of a file in the table's metadata directory, or empty if it does not exist or has expired.
     */
    public Optional<ByteBuffer> read(TableVersion table, String name) {
        Matcher metadata = METADATA.matcher(name);
        if (metadata.matches()) {
            return metadata(table, Long.parseLong(metadata.group(1)), Long.parseLong(metadata.group(2)));
        }
        Matcher list = LIST.matcher(name);
        if (list.matches()) {
            long sequence = Long.parseLong(list.group(1));
            return table.snapshots().stream().anyMatch(snapshot -> snapshot.sequence() == sequence)
                    ? Optional.of(ManifestList.write(table, sequence, location, part -> length(table, part)))
                    : Optional.empty();
        }
        return ManifestPart.parse(name)
                .filter(part -> part.fileCount() > 0 && part.files(table).size() == part.fileCount())
                .map(part -> ManifestFile.write(table, part, location));
    }

    private Optional<ByteBuffer> metadata(TableVersion table, long oldest, long newest) {
        if (newest == 0) {
            return table.schemas().keySet().stream()
                    .filter(schema -> schema == oldest)
                    .findFirst()
                    .map(schema -> bytes(table, List.of(), schema));
        }
        List<TableSnapshot> snapshots = table.snapshots().stream()
                .filter(snapshot -> snapshot.sequence() >= oldest && snapshot.sequence() <= newest)
                .toList();
        boolean isWhole = !snapshots.isEmpty() && snapshots.get(0).sequence() == oldest;
        return isWhole ? Optional.of(bytes(table, snapshots, table.schemas().lastKey())) : Optional.empty();
    }

    private ByteBuffer bytes(TableVersion table, List<TableSnapshot> snapshots, int firstSchema) {
        return StandardCharsets.UTF_8.encode(
                TableMetadata.of(table, snapshots, firstSchema, location).toString());
    }

    private long length(TableVersion table, ManifestPart part) {
        return lengths.of(
                table.uuid() + part.name(),
                () -> ManifestFile.write(table, part, location).remaining());
    }
}
