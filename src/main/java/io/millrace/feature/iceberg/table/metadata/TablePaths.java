package io.millrace.feature.iceberg.table.metadata;

/** The paths of a table's files under its location. Stateless. */
public final class TablePaths {
    public static final String DATA = "data";
    public static final String METADATA = "metadata";

    private TablePaths() {}

    /** Returns the full path of a data file, as written in manifests. */
    public static String ofData(String location, String name) {
        return location + "/" + DATA + "/" + name;
    }

    static String ofMetadata(String location, String name) {
        return location + "/" + METADATA + "/" + name;
    }
}
