package io.millrace.feature.iceberg.table.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnsJson;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.rows.SchemaEvolution.Evolved;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.feature.schemas.type.Shape.Decimal;
import io.millrace.feature.schemas.type.Shape.Elements;
import io.millrace.feature.schemas.type.Shape.Field;
import io.millrace.feature.schemas.type.Shape.Fields;
import io.millrace.feature.schemas.type.Shape.Primitive;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchemaEvolutionTest {
    private static final int OWN = TableColumns.INITIAL.columns().size();

    /** The table after records of these shapes, one behind the other. */
    private static TableColumns after(Fields... records) throws SchemaMismatchException {
        TableColumns table = TableColumns.INITIAL;
        for (Fields record : records) {
            table = SchemaEvolution.withFields(table, record).table();
        }
        return table;
    }

    private static Fields fields(Field... fields) {
        return new Fields(Arrays.asList(fields));
    }

    private static Field amount(Shape shape) {
        return Field.named("amount", shape);
    }

    /** Names, ids and types behind the table's own columns, as {@code amount 8 long}. */
    private static List<String> added(TableColumns table) {
        return table.columns().stream()
                .skip(OWN)
                .map(column -> column.name() + " " + column.id() + " "
                        + ColumnsJson.schema(new TableColumns(List.of(column), 0))
                                .at("/fields/0/type")
                                .toString()
                                .replace("\"", ""))
                .toList();
    }

    @Test
    void leavesTheNameOfTheKeyToTheKeyAlsoWhereTheFirstRecordsHaveNone() throws Exception {
        TableColumns table = after(fields(Field.named("kafka_key", Primitive.TEXT)));

        assertThat(added(table)).containsExactly("kafka_key_string 8 string");
    }

    @Test
    void keepsColumnsWhoseFieldsAreGone() throws Exception {
        TableColumns table = after(
                fields(amount(Primitive.INT), Field.named("city", Primitive.TEXT)),
                fields(Field.named("note", Primitive.TEXT), amount(Primitive.INT)));

        assertThat(added(table)).containsExactly("amount 8 int", "city 9 string", "note 10 string");
    }

    @Test
    void widensColumnsAsIcebergAllows() throws Exception {
        assertThat(added(after(
                        fields(amount(Primitive.INT)), fields(amount(Primitive.LONG)), fields(amount(Primitive.INT)))))
                .containsExactly("amount 8 long");
        assertThat(added(after(fields(amount(Primitive.FLOAT)), fields(amount(Primitive.DOUBLE)))))
                .containsExactly("amount 8 double");
        assertThat(added(after(fields(amount(new Decimal(9, 2))), fields(amount(new Decimal(12, 2))))))
                .containsExactly("amount 8 decimal(12, 2)");
    }

    @Test
    void givesOtherTypesColumnsBesideTheFirst() throws Exception {
        TableColumns table = after(
                fields(amount(Primitive.LONG)),
                fields(amount(Primitive.TEXT)),
                fields(amount(Primitive.DOUBLE)),
                fields(amount(new Decimal(9, 2))),
                fields(amount(new Decimal(9, 3))),
                fields(amount(Primitive.TEXT)),
                fields(amount(Primitive.LONG)));

        assertThat(added(table))
                .containsExactly(
                        "amount 8 long",
                        "amount_string 9 string",
                        "amount_double 10 double",
                        "amount_decimal 11 decimal(9, 2)",
                        "amount_decimal_2 12 decimal(9, 3)");
    }

    @Test
    void growsWithinStructsAndLists() throws Exception {
        Shape old = new Elements(fields(Field.named("sku", Primitive.TEXT)));
        Shape wider = new Elements(fields(Field.named("count", Primitive.INT), Field.named("sku", Primitive.TEXT)));

        TableColumns table = after(fields(Field.named("lines", old)), fields(Field.named("lines", wider)));

        assertThat(table.lastColumnId()).isEqualTo(11);
        assertThat(added(table))
                .containsExactly("lines 8 {type:list,element-id:9,element:{type:struct,fields:["
                        + "{id:10,name:sku,required:false,type:string},{id:11,name:count,required:false,type:int}]},"
                        + "element-required:false}");
    }

    @Test
    void renamesWhatProtobufKnowsByNumber() throws Exception {
        Field amount = new Field("amount", "3 of shop.Order", List.of(), Primitive.LONG);
        Field total = new Field("total", "3 of shop.Order", List.of(), Primitive.LONG);
        Field other = new Field("amount", "7 of shop.Order", List.of(), Primitive.LONG);

        assertThat(added(after(fields(amount), fields(total)))).containsExactly("total 8 long");
        assertThat(added(after(fields(amount), fields(total), fields(amount)))).containsExactly("total 8 long");
        assertThat(added(after(fields(amount), fields(other, total)))).containsExactly("total 8 long", "amount 9 long");
    }

    @Test
    void renamesWhatAvroHasAnAliasFor() throws Exception {
        Field total = new Field("total", "", List.of("amount"), Primitive.LONG);

        assertThat(added(after(fields(amount(Primitive.LONG)), fields(total)))).containsExactly("total 8 long");
        assertThat(added(after(fields(amount(Primitive.LONG)), fields(total), fields(amount(Primitive.LONG)))))
                .containsExactly("total 8 long");
    }

    @Test
    void keepsMessagesApartThatNumberFieldsDifferently() throws Exception {
        Field order = new Field("id", "1 of shop.Order", List.of(), Primitive.LONG);
        Field customer = new Field("name", "1 of shop.Customer", List.of(), Primitive.TEXT);
        Field customerId = new Field("id", "2 of shop.Customer", List.of(), Primitive.LONG);

        assertThat(added(after(fields(order), fields(customer, customerId))))
                .containsExactly("id 8 long", "name 9 string");
    }

    @Test
    void givesEachColumnANameThatEveryEngineTellsApart() throws Exception {
        TableColumns table = after(fields(
                Field.named("City", Primitive.TEXT),
                Field.named("city", Primitive.TEXT),
                Field.named("a.b", Primitive.INT),
                Field.named("", Primitive.INT),
                Field.named("_pos", Primitive.INT),
                Field.named(TableColumns.OFFSET, Primitive.LONG)));

        assertThat(table.columns().stream().skip(OWN).map(Column::name))
                .containsExactly("City", "city_string", "a_b", "_", "_pos_int", "kafka_offset_long");
    }

    @Test
    void refusesMoreColumnsThanATableCanHave() throws Exception {
        TableColumns table = after(new Fields(numbered(0, 4_000)));

        assertThatThrownBy(() -> SchemaEvolution.withFields(table, new Fields(numbered(3_000, 6_000))))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("limit of 5000 columns");
    }

    private static List<Field> numbered(int from, int toExclusive) {
        return IntStream.range(from, toExclusive)
                .mapToObj(number -> Field.named("f" + number, Primitive.INT))
                .toList();
    }

    @Test
    void changesNothingForWhatATableHas() throws Exception {
        Fields record =
                fields(amount(Primitive.LONG), Field.named("lines", new Elements(fields(amount(Primitive.DATE)))));
        TableColumns table = after(record);

        Evolved again = SchemaEvolution.withFields(table, record);

        assertThat(again.table()).isEqualTo(table);
    }
}
