package io.millrace.feature.mirror.http;

import io.millrace.http.JsonFields;
import io.millrace.metadata.MirrorLink;
import io.millrace.metadata.MirrorOptions;
import io.millrace.metadata.NameFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The changes that a request makes to a link. Omitted fields are unchanged. Immutable.
 *
 * @param source client configs; an empty value removes one
 * @param filters pattern lists by field name
 */
record LinkUpdate(
        Map<String, Optional<String>> source,
        Map<String, List<String>> filters,
        Optional<Boolean> syncsAcls,
        Optional<Boolean> paused,
        Optional<Long> maxBytesPerSecond) {

    static LinkUpdate parse(JsonFields body) {
        Map<String, List<String>> filters = new HashMap<>();
        for (String field : List.of("topics", "without_topics", "groups", "without_groups")) {
            List<String> patterns = body.texts(field);
            if (body.isNonNull(field)) {
                filters.put(field, patterns);
            }
        }
        LinkUpdate update = new LinkUpdate(
                body.stringMap("source"),
                filters,
                body.flag("rules"),
                body.flag("paused"),
                body.number("max_bytes_per_second", 0, Long.MAX_VALUE));
        body.rejectUnknownFields();
        return update;
    }

    MirrorLink apply(MirrorLink link) {
        Map<String, String> settings = new HashMap<>(link.source());
        source.forEach((name, value) -> settings.compute(name, (key, before) -> value.orElse(null)));
        MirrorOptions before = link.options();
        MirrorOptions options = before.withPaused(paused.orElse(before.paused()))
                .withThrottle(maxBytesPerSecond.orElse(before.maxBytesPerSecond()));
        return new MirrorLink(
                link.name(),
                settings,
                filter("topics", link.topics()),
                filter("groups", link.groups()),
                link.firstProducerId(),
                syncsAcls.orElse(before.syncsAcls()) ? options.withAcls(before.sourceAcls()) : options.withoutAcls());
    }

    private NameFilter filter(String field, NameFilter before) {
        return new NameFilter(
                filters.getOrDefault(field, before.includes()),
                filters.getOrDefault("without_" + field, before.excludes()));
    }
}
