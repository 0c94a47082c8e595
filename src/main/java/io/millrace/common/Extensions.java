package io.millrace.common;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The implementations of extension points, by interface. Features provide them, and the core or other features look
 * them up while they are being wired, never per request. Confined to the thread that starts a broker or runs a command.
 */
public final class Extensions {

    private final Map<Class<?>, List<Object>> byType = new HashMap<>();
    private final Set<Class<?>> lookedUp = new HashSet<>();

    /**
     * Adds an implementation of {@code type}.
     *
     * @throws IllegalStateException if the type has already been looked up, because that caller would never see it
     */
    public <T> void provide(Class<T> type, T implementation) {
        if (lookedUp.contains(type)) {
            throw new IllegalStateException(type.getName() + " was provided after it had been looked up. Provide it in"
                    + " an earlier phase, or list its feature before the features that use it.");
        }
        byType.computeIfAbsent(type, absent -> new ArrayList<>()).add(implementation);
    }

    /** Returns all implementations of {@code type}, in the order in which they were provided. */
    public <T> List<T> all(Class<T> type) {
        lookedUp.add(type);
        return byType.getOrDefault(type, List.of()).stream().map(type::cast).toList();
    }

    /**
     * Returns the only implementation of {@code type}, or empty if no feature provides one.
     *
     * @throws IllegalStateException if there are several
     */
    public <T> Optional<T> find(Class<T> type) {
        List<T> found = all(type);
        if (found.size() > 1) {
            throw new IllegalStateException(type.getName() + " allows one implementation, but has " + found + ".");
        }
        return found.stream().findFirst();
    }

    /** Returns the only implementation of {@code type}, which a required feature provides. */
    public <T> T require(Class<T> type) {
        return find(type).orElseThrow(() -> new IllegalStateException("No feature provides " + type.getName() + "."));
    }
}
