package io.millrace.filter.cel;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the elements that the evaluation of one record visits. CEL traverses a whole list or object each time an expression
 * refers to it, which an iteration limit does not cover. CEL also continues a loop after an exception, so the collections become empty
 * instead, and the caller must discard the result. Confined to that evaluation.
 */
final class TraversalBudget {
    static final int MAX_ELEMENTS = 20_000_000;

    private long visited;

    boolean isExceeded() {
        return visited > MAX_ELEMENTS;
    }

    List<Object> meter(List<Object> elements) {
        return new MeteredList(elements);
    }

    Map<String, Object> meter(Map<String, Object> fields) {
        return new MeteredMap(fields);
    }

    private final class MeteredList extends AbstractList<Object> implements RandomAccess {
        private final List<Object> elements;

        MeteredList(List<Object> elements) {
            this.elements = elements;
        }

        @Override
        public Object get(int index) {
            visited++;
            return elements.get(index);
        }

        @Override
        public int size() {
            return isExceeded() ? 0 : elements.size();
        }
    }

    private final class MeteredMap extends AbstractMap<String, Object> {
        private final Map<String, Object> fields;

        MeteredMap(Map<String, Object> fields) {
            this.fields = fields;
        }

        @Override
        public Set<Map.Entry<String, Object>> entrySet() {
            visited += fields.size();
            return isExceeded() ? Set.of() : fields.entrySet();
        }

        @Override
        public @Nullable Object get(Object name) {
            return fields.get(name);
        }

        @Override
        public boolean containsKey(Object name) {
            return fields.containsKey(name);
        }

        @Override
        public int size() {
            return fields.size();
        }
    }
}
