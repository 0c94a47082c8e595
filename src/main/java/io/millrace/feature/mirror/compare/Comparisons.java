package io.millrace.feature.mirror.compare;

import io.millrace.common.text.Amounts;
import io.millrace.feature.mirror.compare.Difference.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what counts as a difference between this cluster and a source. The brokers apply these rules to a link, and {@code mirror back}
 * applies them in the opposite direction. Stateless.
 */
public final class Comparisons {
    private Comparisons() {}

    /** The direction in which data is replicated, from an origin to a target. */
    public enum Direction {
        FROM_SOURCE("at the source", "here"),
        TO_SOURCE("here", "at the source");

        private final String origin;
        private final String target;

        Direction(String origin, String target) {
            this.origin = origin;
            this.target = target;
        }
    }

    /**
     * The committed offset of a group in one partition. Immutable.
     *
     * @param origin the offset that is replicated
     * @param expected the offsets at the target that match it
     * @param target null if the group has committed nothing there
     */
    public record CommittedOffset(
            String group,
            String partition,
            long origin,
            OffsetRange expected,
            @Nullable Long target) {}

    public static Optional<Difference> partitionCounts(String topic, int here, int source) {
        return here == source
                ? Optional.empty()
                : Optional.of(Difference.different(
                        Check.RECORDS,
                        "%s has %s here and %s at the source."
                                .formatted(topic, Amounts.count(here, "partition"), source)));
    }

    /**
     * Compares records that have the same offsets on both clusters.
     *
     * @param compacted whether either log may lack records
     */
    public static Optional<Difference> records(
            String partition, List<RecordChecksum> here, List<RecordChecksum> source, boolean compacted) {
        return RecordChecksum.firstMismatch(here, source, compacted)
                .map(offset -> Difference.different(
                        Check.RECORDS,
                        "%s has a different record at offset %s here than at the source."
                                .formatted(partition, offset)));
    }

    /**
     * Compares the last committed records after a cut-over. Transaction markers shift their offsets, so the records are paired from the end of
     * both logs. Timestamps are ignored, because a topic with LogAppendTime assigns new ones.
     *
     * @param compacted whether either log may lack records, in which case only the last ones are certain to be a pair
     */
    public static Optional<Difference> replicatedBack(
            String partition, List<RecordChecksum> here, List<RecordChecksum> source, boolean compacted) {
        int paired = Math.min(here.size(), compacted ? 1 : Math.max(1, source.size()));
        List<RecordChecksum> translated = new ArrayList<>();
        for (int fromEnd = 1; fromEnd <= Math.min(paired, source.size()); fromEnd++) {
            RecordChecksum local = here.get(here.size() - fromEnd);
            translated.add(new RecordChecksum(
                    local.offset(),
                    local.timestampMs(),
                    source.get(source.size() - fromEnd).crc()));
        }
        return records(partition, here.subList(here.size() - paired, here.size()), translated, false);
    }

    /**
     * Compares the configs of a topic or a group.
     *
     * @param required the keys that the target must match; other differences are warnings
     * @param reasons why the target cannot have the value of a key, which also makes the difference a warning
     */
    public static List<Difference> configs(
            String subject,
            Map<String, String> here,
            Map<String, String> source,
            Set<String> required,
            Map<String, String> reasons) {
        return Stream.concat(here.keySet().stream(), source.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(here.get(key), source.get(key)))
                .map(key -> {
                    String both = "%s: %s is %s here and %s at the source."
                            .formatted(subject, key, displayValue(here.get(key)), displayValue(source.get(key)));
                    return required.contains(key) && !reasons.containsKey(key)
                            ? Difference.different(Check.CONFIGS, both)
                            : Difference.warning(Check.CONFIGS, (both + " " + reasons.getOrDefault(key, "")).strip());
                })
                .toList();
    }

    /** A group that is ahead at the target, or has members there, has moved early and keeps its offset. */
    public static Optional<Difference> committedOffset(
            Direction direction, CommittedOffset offset, boolean activeAtTarget) {
        Long target = offset.target();
        if (target != null && offset.expected().contains(target)) {
            return Optional.empty();
        }
        String atOrigin = "offset " + offset.origin();
        String atTarget = target == null ? "nothing" : "offset " + target;
        boolean mirrored = direction == Direction.FROM_SOURCE;
        String both = "Group %s has committed %s in %s here and %s at the source."
                .formatted(
                        offset.group(),
                        mirrored ? atTarget : atOrigin,
                        offset.partition(),
                        mirrored ? atOrigin : atTarget);
        if (target != null && (activeAtTarget || target >= offset.expected().endExclusive())) {
            return Optional.of(Difference.warning(
                    Check.OFFSETS,
                    both + " Its consumers have moved " + (mirrored ? "here" : "there")
                            + ", so it keeps its own offset."));
        }
        String translated = offset.expected().contains(offset.origin())
                ? ""
                : " The matching offset %s is %s."
                        .formatted(direction.target, offset.expected().start());
        return Optional.of(Difference.different(Check.OFFSETS, both + translated));
    }

    /**
     * Compares ACLs. One that only the target has is a warning, unless it is known to be revoked at the origin.
     *
     * @param <T> an ACL, whose text is shown to the user
     */
    public static <T> List<Difference> acls(Direction direction, Set<T> origin, Set<T> target, Predicate<T> revoked) {
        Stream<Difference> missing = origin.stream()
                .filter(acl -> !target.contains(acl))
                .map(acl -> Difference.different(
                        Check.ACLS,
                        "An ACL exists %s but not %s: %s.".formatted(direction.origin, direction.target, acl)));
        Stream<Difference> extra = target.stream()
                .filter(acl -> !origin.contains(acl))
                .map(acl -> revoked.test(acl)
                        ? Difference.different(
                                Check.ACLS,
                                "An ACL that was revoked %s still exists %s: %s."
                                        .formatted(direction.origin, direction.target, acl))
                        : Difference.warning(
                                Check.ACLS, "An ACL exists only %s: %s.".formatted(direction.target, acl)));
        return Stream.concat(missing, extra).toList();
    }

    private static String displayValue(@Nullable String config) {
        if (config == null) {
            return "not set";
        }
        return config.isEmpty() ? "empty" : config;
    }
}
