package io.millrace.feature.schemas.avro;

import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.RowFormat;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Converts Avro records to columns in a single pass over their bytes. */
final class AvroRows implements RowFormat {
    private final Schema schema;

    /** Initialized lazily. A race is benign, because all threads compute the same value. */
    private volatile @Nullable AvroPart root;

    AvroRows(Schema schema) {
        this.schema = schema;
    }

    private AvroPart root() throws SchemaMismatchException {
        AvroPart known = root;
        if (known == null) {
            known = new AvroShapes().part(schema);
            root = known;
        }
        return known;
    }

    @Override
    public Shape shape() throws SchemaMismatchException {
        return root().shape();
    }

    @Override
    public void read(FramedPayload payload, Cell cell) throws SchemaMismatchException {
        AvroInput input = new AvroInput(payload.payload());
        root().reader().read(input, cell, 0);
        if (input.remaining() > 0) {
            throw new SchemaMismatchException(input.remaining() + " trailing bytes after the value");
        }
    }
}
