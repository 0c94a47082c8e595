package io.millrace.feature.schemas.cli;

import io.millrace.cli.csv.ColumnType;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.feature.schemas.type.WireFormat;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.stream.Collectors;

/** Derives the types of CSV columns from a schema. Stateless. */
final class ColumnTypes {
    /** A payload that selects the first message of a Protobuf schema. The other formats ignore it. */
    private static final byte[] FIRST_MESSAGE = {0};

    private ColumnTypes() {}

    /** Returns the type of a cell that holds a whole key or value. */
    static ColumnType ofWhole(ParsedSchema schema) {
        return of(shape(schema));
    }

    /** Returns the types of the top-level fields; none if the schema does not describe a record. */
    static Map<String, ColumnType> ofFields(ParsedSchema schema) {
        return shape(schema) instanceof Shape.Fields record
                ? record.fields().stream()
                        .collect(
                                Collectors.toMap(Shape.Field::name, field -> of(field.shape()), (first, same) -> first))
                : Map.of();
    }

    private static Shape shape(ParsedSchema schema) {
        try {
            ByteBuffer framed = ByteBuffer.wrap(WireFormat.withId(1, FIRST_MESSAGE));
            return schema.rowFormat(WireFormat.read(framed, null).orElseThrow()).shape();
        } catch (SchemaMismatchException unusable) {
            throw CommandFailure.failed(
                    "The topic's schema cannot be mapped to CSV columns: "
                            + EmbeddedMessage.asSentence(unusable.getMessage()) + " Produce JSON lines instead.",
                    unusable);
        }
    }

    private static ColumnType of(Shape shape) {
        return switch (shape) {
            case Shape.Primitive primitive ->
                switch (primitive) {
                    case BOOLEAN -> ColumnType.BOOLEAN;
                    case INT, LONG -> ColumnType.INTEGER;
                    case FLOAT, DOUBLE -> ColumnType.NUMBER;
                    case TEXT, BYTES -> ColumnType.STRING;
                    case DATE, INSTANT, LOCAL_TIME -> ColumnType.DATE;
                };
            case Shape.Decimal _ -> ColumnType.NUMBER;
            case Shape.Fields _, Shape.Elements _, Shape.Entries _ -> ColumnType.JSON;
        };
    }
}
