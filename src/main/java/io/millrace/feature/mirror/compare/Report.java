package io.millrace.feature.mirror.compare;

import io.millrace.common.OperationError;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a verification compared, and the result. Immutable.
 *
 * @param offsetsPartitions partitions of the offsets topic whose groups were compared
 * @param differences the most important ones first
 * @param omitted how many more differences there are
 */
public record Report(int partitions, int offsetsPartitions, List<Difference> differences, int omitted) {
    public static final Report EMPTY = new Report(0, 0, List.of(), 0);

    private static final int MAX_LISTED = 100;
    private static final int MAX_NAMED = 5;

    public static Report of(int partitions, int offsetsPartitions, List<Difference> all) {
        return EMPTY.plus(new Report(partitions, offsetsPartitions, all, 0));
    }

    public Report plus(Report other) {
        List<Difference> all = Stream.concat(differences.stream(), other.differences.stream())
                .distinct()
                .sorted(Comparator.comparing(Difference::severity)
                        .thenComparing(Difference::check)
                        .thenComparing(Difference::message))
                .toList();
        int listed = Math.min(MAX_LISTED, all.size());
        return new Report(
                partitions + other.partitions,
                offsetsPartitions + other.offsetsPartitions,
                all.subList(0, listed),
                omitted + other.omitted + all.size() - listed);
    }

    public Report plus(Difference difference) {
        return plus(new Report(0, 0, List.of(difference), 0));
    }

    /** Returns an error if there is a difference or an unknown, each of which follows a separator. */
    public Optional<OperationError> error(String heading, String separator) {
        List<Difference> blocking =
                differences.stream().filter(Difference::blocks).toList();
        String named = blocking.stream()
                .limit(MAX_NAMED)
                .map(difference -> separator + difference)
                .collect(Collectors.joining());
        String more = blocking.size() > MAX_NAMED ? separator + "and more" : "";
        return blocking.isEmpty()
                ? Optional.empty()
                : Optional.of(new OperationError(OperationError.Reason.ILLEGAL_STATE, heading + named + more));
    }

    /** Whether something was compared and there is no finding of any severity. */
    public boolean isVerified() {
        return partitions > 0 && differences.isEmpty();
    }
}
