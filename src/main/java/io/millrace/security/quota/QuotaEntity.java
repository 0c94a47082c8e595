package io.millrace.security.quota;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The entity to which a quota applies: a user, a client ID, both, or an IP address. Immutable.
 *
 * @param names the name for each entity type; empty for the default, which applies to all entities without their own
 *     quota
 */
public record QuotaEntity(Map<QuotaEntityType, Optional<String>> names) implements Comparable<QuotaEntity> {
    /** An absent entity type comes first, then the default, then the names. */
    private static final Comparator<@Nullable Optional<String>> NAME_ORDER =
            Comparator.nullsFirst(Comparator.<Optional<String>, Boolean>comparing(Optional::isPresent)
                    .thenComparing(name -> name.orElse("")));

    public QuotaEntity {
        names = Map.copyOf(names);
    }

    static QuotaEntity of(QuotaEntityType subject, Optional<String> name) {
        return new QuotaEntity(Map.of(subject, name));
    }

    static QuotaEntity of(Optional<String> user, Optional<String> client) {
        return new QuotaEntity(Map.of(QuotaEntityType.USER, user, QuotaEntityType.CLIENT_ID, client));
    }

    /** Clients choose these keys. A hash map searches colliding keys in logarithmic time only if they are comparable. */
    @Override
    public int compareTo(QuotaEntity other) {
        for (QuotaEntityType type : QuotaEntityType.values()) {
            int result = NAME_ORDER.compare(names.get(type), other.names.get(type));
            if (result != 0) {
                return result;
            }
        }
        return 0;
    }

    /** Returns a human-readable form, such as {@code user 'ann', client-id (default)}. */
    public String describe() {
        return new TreeMap<>(names)
                .entrySet().stream()
                        .map(part -> part.getKey().kafkaName() + " "
                                + part.getValue().map(name -> "'" + name + "'").orElse("(default)"))
                        .collect(Collectors.joining(", "));
    }
}
