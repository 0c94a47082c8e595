package io.millrace.common.collection;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Consumer;

/**
 * A persistent list, implemented as a trie with 32-way nodes. An updated list shares all but a few nodes with the
 * original, so replacing one partition of ten thousand does not copy them all. Immutable; elements must not be null.
 *
 * <p>A list that fits into one node is represented by the JDK's immutable list, which is smaller. The operations are
 * therefore static, and accept any list.
 */
public final class PersistentList<E> extends AbstractList<E> implements RandomAccess {
    private static final int BITS = 5;
    private static final int WIDTH = 1 << BITS;
    private static final int MASK = WIDTH - 1;

    private final Object[] root;

    /** The number of index bits that the levels below the root consume. A node with a shift of 0 holds elements. */
    private final int rootShift;

    private final int size;

    private PersistentList(Object[] root, int rootShift, int size) {
        this.root = root;
        this.rootShift = rootShift;
        this.size = size;
    }

    /** Returns the list itself if it is already persistent, otherwise an immutable copy. */
    public static <E> List<E> copyOf(List<E> list) {
        if (list instanceof PersistentList) {
            return list;
        }
        List<E> elements = List.copyOf(list);
        if (elements.size() <= WIDTH) {
            return elements;
        }
        Object[] level = elements.toArray();
        int shift = 0;
        for (; level.length > WIDTH; shift += BITS) {
            Object[] parents = new Object[(level.length + MASK) / WIDTH];
            for (int i = 0; i < parents.length; i++) {
                parents[i] = Arrays.copyOfRange(level, i * WIDTH, Math.min(level.length, (i + 1) * WIDTH));
            }
            level = parents;
        }
        return new PersistentList<>(level, shift, elements.size());
    }

    /** Returns a copy of the list in which one element is replaced. */
    public static <E> List<E> with(List<E> list, int index, E element) {
        Objects.checkIndex(index, list.size());
        Objects.requireNonNull(element);
        if (list instanceof PersistentList<E> trie) {
            return new PersistentList<>(replace(trie.root, trie.rootShift, index, element), trie.rootShift, trie.size);
        }
        List<E> copy = new ArrayList<>(list);
        copy.set(index, element);
        return copyOf(copy);
    }

    /**
     * Reports, in order, the elements of {@code after} that {@code before} does not have at the same index. If both have
     * the same size, the nodes that they share are skipped, so the cost is proportional to the difference.
     */
    public static <E> void forEachChange(List<E> before, List<E> after, Consumer<E> changed) {
        if (before instanceof PersistentList<E> older
                && after instanceof PersistentList<E> newer
                && older.size == newer.size) {
            compare(older.root, newer.root, newer.rootShift, changed);
            return;
        }
        for (int index = 0; index < after.size(); index++) {
            if (index >= before.size() || !after.get(index).equals(before.get(index))) {
                changed.accept(after.get(index));
            }
        }
    }

    @Override
    @SuppressWarnings("unchecked") // the leaves hold only elements of type E
    public E get(int index) {
        Objects.checkIndex(index, size);
        Object[] node = root;
        for (int shift = rootShift; shift > 0; shift -= BITS) {
            node = (Object[]) node[(index >>> shift) & MASK];
        }
        return (E) node[index & MASK];
    }

    @Override
    public int size() {
        return size;
    }

    private static Object[] replace(Object[] node, int shift, int index, Object element) {
        Object[] copy = node.clone();
        int slot = (index >>> shift) & MASK;
        copy[slot] = shift == 0 ? element : replace((Object[]) node[slot], shift - BITS, index, element);
        return copy;
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // as in get
    private static <E> void compare(Object[] before, Object[] after, int shift, Consumer<E> changed) {
        for (int slot = 0; slot < after.length; slot++) {
            if (before[slot] == after[slot]) {
                continue;
            }
            if (shift > 0) {
                compare((Object[]) before[slot], (Object[]) after[slot], shift - BITS, changed);
            } else if (!after[slot].equals(before[slot])) {
                changed.accept((E) after[slot]);
            }
        }
    }
}
