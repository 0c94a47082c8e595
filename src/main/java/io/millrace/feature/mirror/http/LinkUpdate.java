package io.millrace.feature.mirror.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.MirrorOptions;
import io.millrace.metadata.mirror.NameFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The changes that a request makes to a link. Omitted fields are unchanged. Immutable. */
@JsonInclude(NON_NULL)
public record LinkUpdate(
        @Doc("Kafka client configs to change. A null value removes one")
        Map<String, @Nullable String> source,

        @Nullable List<String> topics,
        @Nullable List<String> withoutTopics,
        @Nullable List<String> groups,
        @Nullable List<String> withoutGroups,
        @Doc("Whether to mirror ACLs") @Nullable Boolean rules,
        @Nullable Boolean paused,
        @Range(min = 0) @Nullable Long maxBytesPerSecond) {
    public static final LinkUpdate NONE = new LinkUpdate(Map.of(), null, null, null, null, null, null, null);

    public static LinkUpdate pause(boolean paused) {
        return new LinkUpdate(Map.of(), null, null, null, null, null, paused, null);
    }

    MirrorLink apply(MirrorLink link) {
        Map<String, String> settings = new HashMap<>(link.source());
        source.forEach((name, value) -> settings.compute(name, (key, before) -> value));
        MirrorOptions before = link.options();
        MirrorOptions options = before.withPaused(requireNonNullElse(paused, before.paused()))
                .withThrottle(requireNonNullElse(maxBytesPerSecond, before.maxBytesPerSecond()));
        return new MirrorLink(
                link.name(),
                settings,
                filter(topics, withoutTopics, link.topics()),
                filter(groups, withoutGroups, link.groups()),
                link.firstProducerId(),
                requireNonNullElse(rules, before.syncsAcls())
                        ? options.withAcls(before.sourceAcls())
                        : options.withoutAcls());
    }

    private static NameFilter filter(
            @Nullable List<String> includes, @Nullable List<String> excludes, NameFilter before) {
        return new NameFilter(
                requireNonNullElse(includes, before.includes()), requireNonNullElse(excludes, before.excludes()));
    }
}
