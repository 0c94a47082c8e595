import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.iceberg.types.Types;

/**
 * Reads tables as any program with Iceberg's library does; all it is told is the address of the catalog. A line of the input is the name of a table; the
 * answer is a line for each row, and then "end" with what the table is like. The line "catalog URI" continues with another catalog.
 * Run from its source, with the jars of this module.
 */
public final class ReadTable {
    public static void main(String[] args) throws Exception {
        Map<String, String> settings = new HashMap<>();
        for (int index = 1; index < args.length; index++) {
            settings.put(args[index].split("=", 2)[0], args[index].split("=", 2)[1]);
        }
        var input = new java.io.BufferedReader(new java.io.InputStreamReader(System.in));
        for (String uri = args[0]; uri != null; ) {
            settings.put("uri", uri);
            uri = serve(settings, input);
        }
    }

    /** Returns the URI of the next catalog, or null at the end of the input. */
    private static String serve(Map<String, String> settings, java.io.BufferedReader input) throws Exception {
        try (RESTCatalog catalog = new RESTCatalog()) {
            catalog.initialize("m", settings);
            System.out.println("tables " + catalog.listTables(Namespace.of("topics")));
            for (String name = input.readLine(); name != null; name = input.readLine()) {
                if (name.startsWith("catalog ")) {
                    return name.substring("catalog ".length());
                }
                try {
                    read(catalog.loadTable(TableIdentifier.of("topics", name)));
                } catch (RuntimeException refused) {
                    System.out.println("refused " + refused.getClass().getSimpleName() + ": "
                            + String.valueOf(refused.getMessage()).replace('\n', ' '));
                }
            }
            return null;
        }
    }

    private static void read(Table table) throws Exception {
        long rows = 0;
        try (CloseableIterable<Record> records = IcebergGenerics.read(table).build()) {
            for (Record record : records) {
                System.out.println("row " + text(record));
                rows++;
            }
        }
        List<Long> snapshots = new ArrayList<>();
        table.snapshots().forEach(snapshot -> snapshots.add(snapshot.snapshotId()));
        System.out.println("end rows=" + rows + " snapshots=" + snapshots.size() + " columns="
                + table.schema().columns().stream()
                        .map(column -> column.name() + ":" + column.type())
                        .collect(Collectors.joining(";")));
    }

    private static String text(Record record) {
        Types.StructType type = record.struct();
        return type.fields().stream()
                .map(field -> field.name() + "=" + text(record.getField(field.name())))
                .collect(Collectors.joining("|"));
    }

    private static String text(Object value) {
        if (value instanceof java.nio.ByteBuffer bytes) {
            return java.nio.charset.StandardCharsets.UTF_8
                    .decode(bytes.duplicate())
                    .toString();
        }
        return value instanceof Record record ? "{" + text(record) + "}" : String.valueOf(value);
    }
}
