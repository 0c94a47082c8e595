package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.RowFormat;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;

/** The row formats of keys and values without a schema. */
enum PlainRows implements RowFormat {
    TEXT(Shape.Primitive.TEXT),
    BYTES(Shape.Primitive.BYTES);

    private static final SchemaTag NO_SCHEMA = new SchemaTag.Id(0);

    private final Shape.Primitive shape;

    PlainRows(Shape.Primitive shape) {
        this.shape = shape;
    }

    static FramedPayload framed(ByteBuffer payload) {
        return new FramedPayload(NO_SCHEMA, null, payload);
    }

    @Override
    public Shape shape() {
        return shape;
    }

    @Override
    public void read(FramedPayload payload, Cell cell) {
        cell.put(0, bytes(payload.payload()));
    }

    static byte[] bytes(ByteBuffer payload) {
        byte[] bytes = new byte[payload.remaining()];
        payload.get(payload.position(), bytes);
        return bytes;
    }
}
