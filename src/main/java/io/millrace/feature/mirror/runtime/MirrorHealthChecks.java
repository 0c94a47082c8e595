package io.millrace.feature.mirror.runtime;

import io.millrace.common.text.Amounts;
import io.millrace.feature.mirror.runtime.OpenLinks.OpenLink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Describes the problems of this broker's mirrors, for operators. Thread-safe because it only reads. */
public final class MirrorHealthChecks {
    private final Supplier<Map<String, OpenLink>> links;
    private final long maxLagMs;

    /**
     * Creates the checks.
     *
     * @param links supplies this broker's current links
     * @param maxLagMs the maximum acceptable time lag
     */
    public MirrorHealthChecks(Supplier<Map<String, OpenLink>> links, long maxLagMs) {
        this.links = links;
        this.maxLagMs = maxLagMs;
    }

    /**
     * One problem. Immutable.
     *
     * @param kind identifies the problem, together with the link, for as long as it lasts
     */
    public record Finding(String kind, String link, String message) {}

    /** Returns the current problems, at most one per kind and link. */
    public List<Finding> activeFindings() {
        List<Finding> found = new ArrayList<>();
        links.get().forEach((link, open) -> {
            open.error().ifPresent(why -> found.add(new Finding("mirror_stalled", link, why)));
            found.addAll(ofHealth(link, open.health()));
            List<MirroredPartition> behind = open.partitions().values().stream()
                    .filter(partition ->
                            partition.wasComplete() || partition.error().isPresent())
                    .map(partition -> Map.entry(partition.timeLagMs(), partition)) // The lag changes meanwhile.
                    .filter(lag -> lag.getKey() > maxLagMs)
                    .sorted(Map.Entry.comparingByKey(Comparator.reverseOrder()))
                    .map(Map.Entry::getValue)
                    .toList();
            List<MirroredPartition> stalled = behind.stream()
                    .filter(partition -> partition.error().isPresent())
                    .toList();
            if (!stalled.isEmpty()) {
                found.add(new Finding("mirror_stalled", link, stalled(link, stalled)));
            }
            behind.stream()
                    .filter(MirroredPartition::isAtRetentionRisk)
                    .findFirst()
                    .ifPresent(next -> found.add(new Finding(
                            "mirror_retention_risk",
                            link,
                            next.topicPartition() + " lags by " + Amounts.count(next.recordLag(), "record")
                                    + ", and retention at the source is about to delete the oldest of them.")));
            if (!behind.isEmpty()) {
                found.add(new Finding(
                        "mirror_lag",
                        link,
                        ("Link %s is lagging on %s, and %s has the highest time lag. A failover now would"
                                        + " lose up to %s s of writes.")
                                .formatted(
                                        link,
                                        Amounts.count(behind.size(), "partition"),
                                        behind.get(0).topicPartition(),
                                        behind.get(0).timeLagMs() / 1_000)));
            }
        });
        return found;
    }

    private List<Finding> ofHealth(String link, LinkHealth health) {
        List<Finding> found = new ArrayList<>();
        SortedMap<String, Long> leftBehind = health.unmirrored();
        if (!leftBehind.isEmpty()) {
            String topic = leftBehind.firstKey();
            String others = leftBehind.size() == 1
                    ? ""
                    : " This also affects %s. Run 'millrace mirror verify %s' for details."
                            .formatted(Amounts.count(leftBehind.size() - 1, "other topic"), link);
            found.add(new Finding(
                    "mirror_records_left_behind",
                    link,
                    LinkHealth.describeUnmirrored(topic, leftBehind.getOrDefault(topic, 0L)) + others));
        }
        if (health.offsetErrorsMs() > maxLagMs) {
            health.offsetErrors().stream()
                    .findFirst()
                    .ifPresent(error -> found.add(new Finding("mirror_offsets_stalled", link, error)));
        }
        return found;
    }

    private static String stalled(String link, List<MirroredPartition> stalled) {
        MirroredPartition first = stalled.get(0);
        String sentence = "Mirroring of " + first.topicPartition() + " is stalled: "
                + first.error().orElse("");
        return stalled.size() == 1
                ? sentence
                : sentence
                        + " %s stalled. Run 'millrace mirror describe %s' for details."
                                .formatted(
                                        Amounts.count(stalled.size() - 1, "more partition is", "more partitions are"),
                                        link);
    }
}
