package io.millrace.feature.mirror.http;

import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import java.util.List;

/** The result of comparing this cluster with the source of a link. Immutable. */
public record LinkVerification(
        int partitions,
        List<Finding> differences,
        @Doc("Number of differences that are not listed") int omitted,
        boolean verified) {
    /** What to compare. An empty list of topics selects all. */
    public record Request(List<String> topics, List<String> skipChecks) {}

    public record Finding(
            String check,
            @OneOf({"different", "unknown", "warning"}) String severity,
            String message) {}

    public static LinkVerification of(Report report) {
        return new LinkVerification(
                report.partitions(),
                report.differences().stream()
                        .map(found -> new Finding(
                                found.check().label(), found.severity().label(), found.message()))
                        .toList(),
                report.omitted(),
                report.isVerified());
    }

    public List<Difference> toDifferences() {
        return differences.stream()
                .map(found -> Difference.parse(found.check(), found.severity(), found.message()))
                .toList();
    }
}
