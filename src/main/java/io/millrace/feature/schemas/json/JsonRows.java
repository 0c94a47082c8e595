package io.millrace.feature.schemas.json;

import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonTrees;
import io.millrace.feature.schemas.type.RowFormat;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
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
