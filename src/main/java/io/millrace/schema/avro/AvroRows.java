package io.millrace.schema.avro;

import io.millrace.schema.Cell;
import io.millrace.schema.FramedPayload;
import io.millrace.schema.RowFormat;
import io.millrace.schema.SchemaMismatchException;
import io.millrace.schema.Shape;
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
