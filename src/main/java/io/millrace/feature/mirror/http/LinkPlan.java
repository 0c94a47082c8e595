package io.millrace.feature.mirror.http;

import io.millrace.http.json.Doc;
import io.millrace.http.json.LegacyName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a link would and would not mirror. Immutable. */
public record LinkPlan(
        List<Topic> topics,
        List<Group> groups,
        List<String> users,
        List<String> configuredGroups,
        List<String> droppedConfigs,
        @Doc("Number of ACLs to mirror") int rules,
        @Doc("Number of clients whose quotas are copied") int quotas) {
    public record Topic(
            String topic,
            int partitions,
            @Nullable Long bytes,

            @Doc("Number of local records that are truncated because the source does not have them")
            @LegacyName("cut")
            @Nullable
            Long truncatedRecords,

            @Doc("Why the topic cannot be mirrored") @LegacyName("trouble") @Nullable
            String error) {}

    public record Group(String group, String kind) {}
}
