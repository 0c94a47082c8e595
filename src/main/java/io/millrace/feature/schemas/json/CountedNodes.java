package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/**
 * Copies JSON documents into nodes that count and limit accesses. A schema can evaluate a property several times at
 * every nesting level, so a few lines can keep a validator busy indefinitely. Confined to one validation.
 */
final class CountedNodes extends JsonNodeFactory {
    private static final long serialVersionUID = 1L;

    /** Thrown when a document exceeds its access budget. */
    static final class BudgetExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BudgetExceededException() {
            super("too many node visits", null, false, false);
        }
    }

    private static final int BASE_ACCESSES = 50_000;
    private static final int ACCESSES_PER_VALUE = 50;

    private long remaining = BASE_ACCESSES;

    JsonNode copy(JsonNode node) {
        remaining += ACCESSES_PER_VALUE;
        if (node.isObject()) {
            ObjectNode object = new CountedObject(this);
            node.properties().forEach(field -> object.set(field.getKey(), copy(field.getValue())));
            return object;
        }
        if (node.isArray()) {
            ArrayNode array = new CountedArray(this, node.size());
            node.forEach(element -> array.add(copy(element)));
            return array;
        }
        return node;
    }

    private void countAccess() {
        if (--remaining < 0) {
            throw new BudgetExceededException();
        }
    }

    @SuppressWarnings("unchecked") // The warning comes from Jackson's own declarations.
    private static final class CountedObject extends ObjectNode {
        private static final long serialVersionUID = 1L;
        private final transient CountedNodes nodes;

        CountedObject(CountedNodes nodes) {
            super(nodes);
            this.nodes = nodes;
        }

        @Override
        public JsonNode get(String name) {
            nodes.countAccess();
            return super.get(name);
        }

        @Override
        public Set<Map.Entry<String, JsonNode>> properties() {
            nodes.countAccess();
            return super.properties();
        }

        @Override
        @SuppressWarnings("deprecation") // The validator may still call it.
        public Iterator<Map.Entry<String, JsonNode>> fields() {
            nodes.countAccess();
            return super.fields();
        }

        @Override
        public Iterator<String> fieldNames() {
            nodes.countAccess();
            return super.fieldNames();
        }
    }

    @SuppressWarnings("unchecked") // The warning comes from Jackson's own declarations.
    private static final class CountedArray extends ArrayNode {
        private static final long serialVersionUID = 1L;
        private final transient CountedNodes nodes;

        CountedArray(CountedNodes nodes, int size) {
            super(nodes, size);
            this.nodes = nodes;
        }

        @Override
        public JsonNode get(int index) {
            nodes.countAccess();
            return super.get(index);
        }

        @Override
        public Iterator<JsonNode> elements() {
            nodes.countAccess();
            return super.elements();
        }
    }
}
