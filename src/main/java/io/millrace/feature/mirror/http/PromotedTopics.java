package io.millrace.feature.mirror.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.feature.mirror.runtime.Promotion;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of a cut-over or failover. Immutable. */
public record PromotedTopics(
        List<String> promoted,

        @Doc("Number of records per topic that were written to the source during the promotion")
        Map<String, Long> late,

        boolean verified,
        @Doc("The comparison before the promotion") LinkVerification verification,

        @Doc("Present after a failover") @JsonInclude(NON_NULL) @Nullable
        Boolean sourceReachable,

        @Doc("Number of groups at the source, if it responded after a cut-over") @JsonInclude(NON_NULL) @Nullable
        Integer groups) {
    static PromotedTopics of(Promotion.Result done) {
        LinkVerification verification = LinkVerification.of(done.report());
        return new PromotedTopics(
                done.topics(), done.late(), done.verified(), verification, done.sourceReachable(), done.groups());
    }

    /** What to promote. An empty list of topics selects all. */
    public record Request(
            List<String> topics,

            @Doc("Whether to fail over, regardless of the verification")
            boolean now,

            List<String> skipChecks,

            @Doc("How long the source must be without writes")
            @Range(min = 0, max = 86_400_000)
            @JsonInclude(NON_NULL)
            @Nullable
            Long quietMs) {}
}
