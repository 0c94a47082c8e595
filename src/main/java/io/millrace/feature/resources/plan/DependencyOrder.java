package io.millrace.feature.resources.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sorts items so that each comes after those that it depends on, and otherwise keeps their order. Stateless. */
final class DependencyOrder {

    private DependencyOrder() {}

    private record Visit<T>(T item, Iterator<T> dependencies) {}

    /** Items in a cycle are all returned, in some order. Iterative, because a chain can be thousands of items long. */
    static <T> List<T> of(Collection<T> items, Function<T, List<T>> dependencies) {
        List<T> sorted = new ArrayList<>();
        Set<T> seen = new HashSet<>();
        Deque<Visit<T>> path = new ArrayDeque<>();
        Consumer<T> enter = item -> {
            if (seen.add(item)) {
                path.push(new Visit<>(item, dependencies.apply(item).iterator()));
            }
        };
        for (T item : items) {
            enter.accept(item);
            while (!path.isEmpty()) {
                Iterator<T> next = path.element().dependencies();
                if (next.hasNext()) {
                    enter.accept(next.next());
                } else {
                    sorted.add(path.pop().item());
                }
            }
        }
        return sorted;
    }
}
