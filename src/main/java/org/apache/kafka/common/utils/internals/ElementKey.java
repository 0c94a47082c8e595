package org.apache.kafka.common.utils.internals;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection.Element;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The key of an element in a keyed array. It is comparable, so that a {@link java.util.HashMap} keeps colliding keys in
 * a balanced tree. Keys are compared only when their hashes collide. Immutable while the element's key is.
 */
@NullMarked
record ElementKey(Element element) implements Comparable<ElementKey> {
    /** For each type that a key field can have, a value that is no field's default. */
    private static final Map<Class<?>, Object> SAMPLES = Map.of(
            String.class,
            "sample",
            Uuid.class,
            new Uuid(7, 7),
            byte.class,
            (byte) 7,
            short.class,
            (short) 7,
            int.class,
            7,
            long.class,
            7L);

    private static final ClassValue<List<Field>> KEY_FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return keyFields(type);
        }
    };

    /** The generated classes do not name their key fields. A field is one if changing it changes the key. */
    private static List<Field> keyFields(Class<?> type) {
        try {
            Element unchanged = (Element) type.getConstructor().newInstance();
            List<Field> keys = new ArrayList<>();
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && SAMPLES.containsKey(field.getType())) {
                    Object changed = type.getConstructor().newInstance();
                    field.setAccessible(true);
                    field.set(changed, SAMPLES.get(field.getType()));
                    if (!unchanged.elementKeysAreEqual(changed)) {
                        keys.add(field);
                    }
                }
            }
            return List.copyOf(keys);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("failed to find the key fields of " + type, failure);
        }
    }

    @Override
    public int compareTo(ElementKey other) {
        Comparator<@Nullable Comparable<Object>> order = Comparator.nullsFirst(Comparator.naturalOrder());
        for (Field field : KEY_FIELDS.get(element.getClass())) {
            int result = order.compare(value(field), other.value(field));
            if (result != 0) {
                return result;
            }
        }
        return 0;
    }

    @SuppressWarnings("unchecked") // Every type in SAMPLES is comparable with itself.
    private @Nullable Comparable<Object> value(Field field) {
        try {
            return (Comparable<Object>) field.get(element);
        } catch (IllegalAccessException failure) {
            throw new IllegalStateException("failed to read " + field, failure);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ElementKey that && element.elementKeysAreEqual(that.element);
    }

    /** A generated element's hash covers only its key fields. */
    @Override
    public int hashCode() {
        return element.hashCode();
    }
}
