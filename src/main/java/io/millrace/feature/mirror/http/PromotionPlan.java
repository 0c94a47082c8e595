package io.millrace.feature.mirror.http;

import io.millrace.http.json.Doc;
import java.util.List;
import java.util.Map;

/** The response to the dry run of a promotion. */
public record PromotionPlan(
        @Doc("Number of records per topic that are not mirrored yet")
        Map<String, Long> missing,

        @Doc("What could not be compared") List<String> unknown) {}
