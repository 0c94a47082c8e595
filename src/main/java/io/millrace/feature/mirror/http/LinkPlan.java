package io.millrace.feature.mirror.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.millrace.http.json.Doc;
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

            @Doc("Number of local records that are truncated because the source does not have them") @Nullable
            Long truncatedRecords,

            @Doc("Why the topic cannot be mirrored") @Nullable
            String error) {
        @JsonProperty
        @Doc("The same as `truncated_records`")
        public @Nullable Long cut() {
            return truncatedRecords;
        }
    }

    public record Group(String group, String kind) {}
}
