package io.millrace.feature.mirror.runtime;

import io.millrace.common.Clock;
import io.millrace.feature.mirror.controller.MirrorConfigSync;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Mirrors ACLs and group configs. Runs on the controller. Confined to one context. */
final class SettingsSync {
    /** Reading group configs costs the source a response entry for each key of each group, so many groups are read less often. */
    private static final long INTERVAL_PER_GROUP_MS = 20;

    private static final long MAX_INTERVAL_MS = 60_000;

    private final MetadataCommands metadata;
    private final MirrorConfigSync settings;
    private final Clock clock;

    /** By link. */
    private final Map<String, Seen> seen = new HashMap<>();

    /** The group configs of a source at the last sync, to detect the ones that were deleted since. */
    private record Seen(Map<String, Map<String, String>> configs, long nextSyncMs) {}

    SettingsSync(MetadataCommands metadata, MirrorConfigSync settings, Clock clock) {
        this.metadata = metadata;
        this.settings = settings;
        this.clock = clock;
    }

    void retain(Set<String> links) {
        seen.keySet().retainAll(links);
    }

    /** Makes the next sync read the group configs. */
    void invalidate(String link) {
        seen.computeIfPresent(link, (name, last) -> new Seen(last.configs(), clock.monotonicMs()));
    }

    Future<?> syncAcls(MirrorLink link, MirrorSource source) {
        return link.options().syncsAcls()
                ? source.acls()
                        .map(Set::copyOf)
                        .compose(acls -> metadata.submit(state -> MirrorDecisions.syncAcls(state, link.name(), acls)))
                        .compose(LocalGroups::require)
                : Future.succeededFuture();
    }

    /** Groups whose configs the link may not read are left unchanged; the plan and the verification report them. */
    Future<?> syncGroupConfigs(MirrorLink link, MirrorSource source) {
        long nowMs = clock.monotonicMs();
        Seen last = seen.getOrDefault(link.name(), new Seen(Map.of(), nowMs));
        if (nowMs < last.nextSyncMs()) {
            return Future.succeededFuture();
        }
        return source.groupConfigs(link.groups()::matches)
                .compose(configs -> metadata.submit(state -> settings.syncGroups(
                                state,
                                configs.found(),
                                (group, key) -> last.configs()
                                        .getOrDefault(group, Map.of())
                                        .containsKey(key)))
                        .compose(LocalGroups::require)
                        .onSuccess(changed -> seen.put(
                                link.name(),
                                new Seen(
                                        configs.found(),
                                        nowMs
                                                + Math.min(
                                                        MAX_INTERVAL_MS,
                                                        INTERVAL_PER_GROUP_MS
                                                                * configs.found()
                                                                        .size())))));
    }
}
