package io.millrace.security.quota;

import io.millrace.common.IpAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A request to set or remove the limits of one entity, as received: it uses Kafka's names and has not been validated.
 * Immutable.
 */
public record QuotaChange(List<EntityComponent> names, List<Op> ops) {
    public QuotaChange {
        names = List.copyOf(names);
        ops = List.copyOf(ops);
    }

    /**
     * One component of the entity.
     *
     * @param name empty for the default entity
     */
    public record EntityComponent(String entityType, Optional<String> name) {}

    /**
     * A change to one limit.
     *
     * @param rate empty to remove the limit
     */
    public record Op(String kind, Optional<Double> rate) {}

    /** Returns a user-facing validation error, or empty if the change is valid. */
    public Optional<String> validate() {
        return validateEntity().or(this::validateOps);
    }

    private Optional<String> validateEntity() {
        if (names.isEmpty()) {
            return Optional.of("The quota entity is empty. Specify a user, a client-id, both, or an ip.");
        }
        Set<String> seen = new HashSet<>();
        for (EntityComponent part : names) {
            if (QuotaEntityType.forName(part.entityType()).isEmpty()) {
                return Optional.of("Unsupported quota entity type '" + part.entityType()
                        + "'. The supported types are user, client-id and ip.");
            }
            if (!seen.add(part.entityType())) {
                return Optional.of("Entity type '" + part.entityType() + "' is specified more than once.");
            }
            if (part.name().filter(String::isEmpty).isPresent()) {
                return Optional.of("The " + part.entityType() + " name must not be empty.");
            }
            if (part.entityType().equals(QuotaEntityType.IP.kafkaName())
                    && part.name().filter(name -> IpAddress.of(name).isEmpty()).isPresent()) {
                return Optional.of("'" + part.name().get() + "' is not a valid IP address, such as 10.1.2.3.");
            }
        }
        return seen.size() > 1 && isIpEntity()
                ? Optional.of("The ip entity type cannot be combined with user or client-id.")
                : Optional.empty();
    }

    private Optional<String> validateOps() {
        Set<String> seen = new HashSet<>();
        for (Op wish : ops) {
            Optional<QuotaKind> kind = QuotaKind.forName(wish.kind());
            if (kind.isEmpty() || kind.get().isIpQuota() != isIpEntity()) {
                return Optional.of("'" + wish.kind() + "' is not a valid quota for entity type "
                        + names.get(0).entityType() + ".");
            }
            if (!seen.add(wish.kind())) {
                return Optional.of("Quota '" + wish.kind() + "' is specified more than once.");
            }
            double rate = wish.rate().orElse(1.0);
            if (!(rate > 0) || Double.isInfinite(rate)) {
                return Optional.of(wish.kind() + " must be greater than 0, not " + rate + ".");
            }
            if (kind.get().isIntegral() && rate != Math.rint(rate)) {
                return Optional.of(wish.kind() + " must be an integer, not " + rate + ".");
            }
        }
        return Optional.empty();
    }

    private boolean isIpEntity() {
        return names.stream().anyMatch(part -> part.entityType().equals(QuotaEntityType.IP.kafkaName()));
    }

    /** Returns the entity. The change must be valid. */
    public QuotaEntity entity() {
        Map<QuotaEntityType, Optional<String>> parts = new HashMap<>();
        for (EntityComponent part : names) {
            QuotaEntityType subject = QuotaEntityType.forName(part.entityType()).orElseThrow();
            parts.put(subject, subject == QuotaEntityType.IP ? part.name().map(IpAddress::canonical) : part.name());
        }
        return new QuotaEntity(parts);
    }

    /** Returns the entity's limits after this change. The change must be valid. */
    public Map<QuotaKind, Double> applyTo(Map<QuotaKind, Double> before) {
        Map<QuotaKind, Double> after = new HashMap<>(before);
        for (Op wish : ops) {
            QuotaKind kind = QuotaKind.forName(wish.kind()).orElseThrow();
            wish.rate().ifPresentOrElse(rate -> after.put(kind, rate), () -> after.remove(kind));
        }
        return after;
    }
}
