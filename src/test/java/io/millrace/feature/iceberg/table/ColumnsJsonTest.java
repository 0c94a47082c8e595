package io.millrace.feature.iceberg.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import io.millrace.feature.iceberg.table.ColumnType.MapOf;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnsJsonTest {
    @Test
    void givesColumnsBackAsTheyWere() {
        List<Column> columns = new ArrayList<>(TableColumns.INITIAL.columns());
        columns.add(
                new Column(9, "total", new Decimal(20, 0), false, List.of("number 3 of shop.Order", "field amount")));
        columns.add(Column.optional(
                10,
                "tags",
                new MapOf(
                        Column.required(11, "key", Plain.STRING, "key"),
                        Column.optional(12, "value", Plain.DATE, "value")),
                "field tags"));
        TableColumns table = new TableColumns(columns, 14);

        ObjectNode json = ColumnsJson.write(table);

        assertThat(ColumnsJson.read(json)).isEqualTo(table);
    }

    @Test
    void writesSchemasAsIcebergHasThem() {
        ObjectNode json = ColumnsJson.schema(TableColumns.INITIAL);

        assertThat(json.toString())
                .startsWith(
                        "{\"type\":\"struct\",\"fields\":[{\"id\":1,\"name\":\"kafka_partition\",\"required\":true,\"type\":\"int\"}")
                .endsWith(
                        "{\"id\":4,\"name\":\"kafka_headers\",\"required\":false,\"type\":{\"type\":\"list\",\"element-id\":5,"
                                + "\"element\":{\"type\":\"struct\",\"fields\":[{\"id\":6,\"name\":\"key\",\"required\":true,\"type\":\"string\"},"
                                + "{\"id\":7,\"name\":\"value\",\"required\":false,\"type\":\"binary\"}]},\"element-required\":true}}]}");
    }
}
