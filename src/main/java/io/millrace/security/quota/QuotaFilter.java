package io.millrace.security.quota;

import java.util.Map;
import java.util.Optional;

/**
 * A filter for describing quotas. Immutable.
 *
 * @param components the components that an entity must match
 * @param strict whether the entity must have no other components
 */
public record QuotaFilter(Map<QuotaEntityType, Match> components, boolean strict) {
    public QuotaFilter {
        components = Map.copyOf(components);
    }

    /** Matches the names of one entity type. */
    public sealed interface Match {
        /** Matches one name. */
        record Named(String name) implements Match {}

        /** Matches the default entity. */
        record Default() implements Match {}

        /** Matches any entity of the type. */
        record Any() implements Match {}
    }

    /** Returns whether the entity matches this filter. */
    public boolean matches(QuotaEntity entity) {
        return (!strict || entity.names().size() == components.size())
                && components.entrySet().stream()
                        .allMatch(part -> entity.names().containsKey(part.getKey())
                                && matches(part.getValue(), entity.names().get(part.getKey())));
    }

    private static boolean matches(Match wanted, Optional<String> name) {
        return switch (wanted) {
            case Match.Named named -> name.equals(Optional.of(named.name()));
            case Match.Default _ -> name.isEmpty();
            case Match.Any _ -> true;
        };
    }
}
