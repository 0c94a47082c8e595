package io.millrace.feature.iceberg;

import io.millrace.testkit.PeerClasspath;
import java.net.URLClassLoader;
import java.sql.Array;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Struct;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** DuckDB within this process: what our data files are read with. Its jar is a peer, since it is larger than all others together. */
public final class DuckDb implements AutoCloseable {
    private static final Driver DRIVER = driver();

    private final Connection connection;

    public DuckDb() throws SQLException {
        connection = DRIVER.connect("jdbc:duckdb:", new Properties());
    }

    /** One for the whole process: it brings a native library. */
    private static Driver driver() {
        ClassLoader loader = new URLClassLoader(PeerClasspath.of("duckdb").urls(), DuckDb.class.getClassLoader());
        try {
            return (Driver) loader.loadClass("org.duckdb.DuckDBDriver")
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("DuckDB cannot be loaded", e);
        }
    }

    /** The rows of a query; lists, structs and maps as Java has them. */
    public List<List<@Nullable Object>> rows(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(sql)) {
            int width = found.getMetaData().getColumnCount();
            List<List<@Nullable Object>> rows = new ArrayList<>();
            while (found.next()) {
                List<@Nullable Object> row = new ArrayList<>(width);
                for (int column = 1; column <= width; column++) {
                    row.add(plain(found.getObject(column)));
                }
                rows.add(row);
            }
            return rows;
        }
    }

    private static @Nullable Object plain(@Nullable Object value) throws SQLException {
        if (value instanceof Array array) {
            List<@Nullable Object> list = new ArrayList<>();
            for (Object each : (Object[]) array.getArray()) {
                list.add(plain(each));
            }
            return list;
        }
        if (value instanceof Struct struct) {
            List<@Nullable Object> fields = new ArrayList<>();
            for (Object each : struct.getAttributes()) {
                fields.add(plain(each));
            }
            return fields;
        }
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> plain = new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                plain.put(plain(entry.getKey()), plain(entry.getValue()));
            }
            return plain;
        }
        if (value instanceof java.sql.Blob blob) {
            return plain(blob.getBytes(1, (int) blob.length()));
        }
        if (value instanceof Timestamp moment) {
            return moment.toLocalDateTime();
        }
        return value instanceof byte[] bytes ? Arrays.toString(bytes) : value;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
