package org.apache.kafka.common.utils.internals;

import java.util.AbstractCollection;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection.Element;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the class of the same name in kafka-clients, which is the superclass of every keyed array in a request or
 * response. The generated message classes create these collections themselves, so there is no other way to supply one.
 *
 * <p>Kafka's class is a hash table with linear probing. Filling it takes cubic time if the keys collide, and quadratic
 * time if they are consecutive numbers, and clients choose the keys. This class is a list. It builds an index on the
 * first lookup, and a lookup takes at most logarithmic time for any keys. Removing an element takes linear time.
 *
 * <p>It has the methods that kafka-clients calls, with the same results. Not thread-safe, except for concurrent reads.
 */
@NullMarked
public class ImplicitLinkedHashMultiCollection<E extends Element> extends AbstractCollection<E> {
    /** The value of an element's links while it is in a collection. */
    private static final int LINKED = 0;

    private final List<E> elements;

    /** The first element with each key. Null until a lookup needs it. */
    private volatile @Nullable Map<ElementKey, E> index;

    public ImplicitLinkedHashMultiCollection() {
        this(0);
    }

    public ImplicitLinkedHashMultiCollection(int expectedSize) {
        elements = new ArrayList<>(expectedSize);
    }

    public ImplicitLinkedHashMultiCollection(Iterator<E> source) {
        this(0);
        source.forEachRemaining(this::mustAdd);
    }

    /** Appends an element, even if another has the same key. Returns false if it is null or in a collection already. */
    @Override
    public final boolean add(@Nullable E element) {
        if (element == null || element.next() != ImplicitLinkedHashCollection.INVALID_INDEX) {
            return false;
        }
        setLinks(element, LINKED);
        elements.add(element);
        Map<ElementKey, E> built = index;
        if (built != null) {
            built.putIfAbsent(new ElementKey(element), element);
        }
        return true;
    }

    public final void mustAdd(E element) {
        if (!add(element)) {
            throw new IllegalArgumentException(element + " is in a collection already");
        }
    }

    /** Returns the first element with the same key as {@code example}, or null. */
    public final @Nullable E find(@Nullable E example) {
        return example == null ? null : index().get(new ElementKey(example));
    }

    /** Returns all elements with the same key as {@code example}, in linear time. */
    public final List<E> findAll(E example) {
        return elements.stream().filter(example::elementKeysAreEqual).toList();
    }

    /** Returns whether an element has the same key as {@code example}. */
    @Override
    public final boolean contains(@Nullable Object example) {
        return example instanceof Element element && index().containsKey(new ElementKey(element));
    }

    private Map<ElementKey, E> index() {
        Map<ElementKey, E> built = index;
        if (built == null) {
            built = new HashMap<>();
            for (E element : elements) {
                built.putIfAbsent(new ElementKey(element), element);
            }
            index = built;
        }
        return built;
    }

    @Override
    public final int size() {
        return elements.size();
    }

    @Override
    public final Iterator<E> iterator() {
        return valuesList().iterator();
    }

    /** Returns a view that supports removal. */
    public final List<E> valuesList() {
        return new AbstractList<>() {
            @Override
            public E get(int position) {
                return elements.get(position);
            }

            @Override
            public E remove(int position) {
                E removed = elements.remove(position);
                setLinks(removed, ImplicitLinkedHashCollection.INVALID_INDEX);
                index = null;
                return removed;
            }

            @Override
            public int size() {
                return elements.size();
            }
        };
    }

    /** Returns an unmodifiable copy. Only the admin client calls this. */
    public final Set<E> valuesSet() {
        return Collections.unmodifiableSet(new LinkedHashSet<>(elements));
    }

    private static void setLinks(Element element, int value) {
        element.setPrev(value);
        element.setNext(value);
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof ImplicitLinkedHashMultiCollection<?> that && elements.equals(that.elements);
    }

    @Override
    public final int hashCode() {
        return elements.hashCode();
    }
}
