package io.millrace.feature.iceberg.parquet.read;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The columns that a file was written with, by column ID. Immutable once constructed. */
final class StoredSchema {
    private static final int TYPE = 1;
    private static final int TYPE_LENGTH = 2;
    private static final int REPETITION = 3;
    private static final int CHILDREN = 5;
    private static final int FIELD_ID = 9;
    private static final int REQUIRED = 0;
    private static final int REPEATED = 2;

    /**
     * A column, with or without nested columns.
     *
     * @param definition the definition level at which it is not null
     * @param repetition how many lists and maps enclose it
     * @param firstLeaf index of its first leaf, which is itself if it has no nested columns
     */
    record Node(int definition, int repetition, int firstLeaf) {}

    /**
     * A column that holds values.
     *
     * @param type Parquet's physical type
     * @param length of each value, for fixed-length types
     */
    record StoredLeaf(int id, int type, int length, int definition, int repetition) {}

    private final Map<Integer, Node> nodes = new HashMap<>();
    private final List<StoredLeaf> leaves = new ArrayList<>();

    /** @param elements the schema in depth-first order, starting with the root */
    StoredSchema(List<ThriftReader.Fields> elements) throws IOException {
        Iterator<ThriftReader.Fields> rest = elements.iterator();
        for (int left = rest.next().integer(CHILDREN); left > 0; left--) {
            add(rest, 0, 0);
        }
    }

    private void add(Iterator<ThriftReader.Fields> rest, int parentDefinition, int parentRepetition)
            throws IOException {
        ThriftReader.Fields element = rest.next();
        int definition = parentDefinition + (element.integer(REPETITION) == REQUIRED ? 0 : 1);
        int repetition = parentRepetition + (element.integer(REPETITION) == REPEATED ? 1 : 0);
        int firstLeaf = leaves.size();
        if (element.has(CHILDREN)) {
            for (int left = element.integer(CHILDREN); left > 0; left--) {
                add(rest, definition, repetition);
            }
        } else {
            int length = element.has(TYPE_LENGTH) ? element.integer(TYPE_LENGTH) : 0;
            leaves.add(
                    new StoredLeaf(element.integer(FIELD_ID), element.integer(TYPE), length, definition, repetition));
        }
        if (element.has(FIELD_ID) && leaves.size() > firstLeaf) {
            nodes.put(element.integer(FIELD_ID), new Node(definition, repetition, firstLeaf));
        }
    }

    /** Null if the file does not have the column. */
    @Nullable
    Node node(int columnId) {
        return nodes.get(columnId);
    }

    List<StoredLeaf> leaves() {
        return leaves;
    }
}
