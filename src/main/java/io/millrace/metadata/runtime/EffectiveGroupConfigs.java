package io.millrace.metadata.runtime;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.delta.MetadataDelta;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Function;

/**
 * The effective group configs in the latest image, converted to {@code T} on lookup. The cost of applying an image does
 * not depend on how many groups have configs. Thread-safe: it publishes through one volatile reference.
 */
public final class EffectiveGroupConfigs<T> implements ImageListener {
    /** Maximum number of distinct override sets. Groups with equal overrides share an entry. */
    private static final int MAX_CACHED = 1_000;

    private final BrokerConfig startup;
    private final Function<GroupOverrides, T> convert;
    private volatile Snapshot<T> snapshot;

    private record Snapshot<T>(
            Map<String, Map<String, String>> overridesByGroup,
            T byDefault,
            LoadingCache<Map<String, String>, T> converted) {}

    public EffectiveGroupConfigs(BrokerConfig startup, Function<GroupOverrides, T> convert) {
        this.startup = startup;
        this.convert = convert;
        this.snapshot = snapshot(startup, Map.of());
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        ClusterImage current = delta.current();
        var groups = current.dynamicConfigs().groups();
        Snapshot<T> before = snapshot;
        snapshot = delta.brokerConfigsChanged()
                ? snapshot(EffectiveConfigs.ofBroker(startup, current), groups)
                : new Snapshot<>(groups, before.byDefault(), before.converted());
        return Future.succeededFuture();
    }

    private Snapshot<T> snapshot(BrokerConfig broker, Map<String, Map<String, String>> groups) {
        return new Snapshot<>(
                groups,
                convert.apply(GroupOverrides.of(broker, Map.of())),
                CacheBuilder.newBuilder()
                        .maximumSize(MAX_CACHED)
                        .build(CacheLoader.from(overrides -> convert.apply(GroupOverrides.of(broker, overrides)))));
    }

    public T of(String groupId) {
        Snapshot<T> current = snapshot;
        Map<String, String> overrides = current.overridesByGroup().get(groupId);
        return overrides == null ? current.byDefault() : current.converted().getUnchecked(overrides);
    }
}
