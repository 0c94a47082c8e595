package io.millrace.schema.json;

import io.millrace.schema.Cell;
import io.millrace.schema.FramedPayload;
import io.millrace.schema.JsonTrees;
import io.millrace.schema.RowFormat;
import io.millrace.schema.SchemaMismatchException;
import io.millrace.schema.Shape;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON documents to columns. It does not validate against the schema, and rejects only values that do not fit
 * their column.
 */
final class JsonRows implements RowFormat {
    private final Subschema schema;

    /** Initialized lazily. A race is benign, because all threads compute the same value. */
    private volatile @Nullable JsonPart root;

    JsonRows(Subschema schema) {
        this.schema = schema;
    }

    private JsonPart root() throws SchemaMismatchException {
        JsonPart known = root;
        if (known == null) {
            known = new JsonShapes().part(schema);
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
        String json =
                StandardCharsets.UTF_8.decode(payload.payload().duplicate()).toString();
        root().readAny(JsonTrees.parse(json), cell, 0);
    }
}
