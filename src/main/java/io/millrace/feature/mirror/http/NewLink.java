package io.millrace.feature.mirror.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.http.json.Required;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.MirrorOptions;
import io.millrace.metadata.mirror.NameFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A request to create a link. An empty list of topics or groups selects all. Immutable. */
public record NewLink(
        String name,

        @Doc("Kafka client configs for the source cluster") @Required
        Map<String, @Nullable String> source,

        List<String> topics,
        List<String> withoutTopics,
        List<String> groups,
        List<String> withoutGroups,

        @Doc("Whether topics of this cluster become mirrors, and lose the records that the source lacks")
        boolean existing,

        @Doc("Whether to mirror ACLs") boolean rules,
        @Doc("Whether to copy quotas") boolean quotas,
        @Range(min = 0) @JsonInclude(NON_NULL) @Nullable Long maxBytesPerSecond) {
    MirrorLink toLink() {
        Map<String, String> configs = new HashMap<>(source);
        configs.values().removeIf(Objects::isNull);
        return new MirrorLink(
                name,
                configs,
                filter(topics, withoutTopics),
                filter(groups, withoutGroups),
                0,
                MirrorOptions.DEFAULT.withThrottle(
                        Objects.requireNonNullElse(maxBytesPerSecond, MirrorOptions.UNTHROTTLED)));
    }

    private static NameFilter filter(List<String> includes, List<String> excludes) {
        return new NameFilter(includes.isEmpty() ? List.of("*") : includes, excludes);
    }

    /** Omits the client configs, which can contain passwords. */
    @Override
    public String toString() {
        return "NewLink[" + name + "]";
    }
}
