package io.millrace.metadata.runtime;

import io.millrace.common.collection.PersistentMap;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ViewRegistration;
import io.millrace.security.access.AclEntry;
import io.millrace.security.quota.QuotaEntity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

/**
 * Estimates the heap that ACLs, roles, users, quotas, delegation tokens, dynamic configs, views, mirror links and skipped
 * transaction markers use in an image. It compares two images, so its cost is proportional to the change. Stateless.
 */
final class MetadataFootprint {
    /** An entry of a {@link PersistentMap}, with its key and value objects but without their strings. */
    private static final int ENTRY_BYTES = 150;

    private static final int STRING_BYTES = 48;
    private static final int ACL_BYTES = 64;
    private static final int CREDENTIAL_BYTES = 280;
    private static final int QUOTA_BYTES = 120;

    /** A view that is being read, with its metrics and its compiled filter, which grows with the expression. */
    private static final int VIEW_BYTES = 6 << 10;

    private static final int FILTER_BYTES_PER_CHAR = 100;

    /**
     * Configs up to these sizes count toward the fixed cost of a topic or broker, and can be set regardless of the
     * metadata size.
     */
    private static final int FREE_TOPIC_CONFIG_BYTES = 2 << 10;

    private static final int FREE_BROKER_CONFIG_BYTES = 256 << 10;

    private MetadataFootprint() {}

    /** Negative if the metadata shrank. */
    static long growthBytes(ClusterImage before, ClusterImage after) {
        return growth(before, after, image -> image.security().acls().byPattern(), (pattern, acls) -> acls(acls))
                + growth(
                        before,
                        after,
                        image -> image.security().acls().roles().members(),
                        (role, members) -> entry(role) + strings(members))
                + growth(
                        before,
                        after,
                        image -> image.security().users().credentials(),
                        (user, credentials) -> entry(user) + (long) CREDENTIAL_BYTES * credentials.size())
                + growth(
                        before,
                        after,
                        image -> image.security().quotas().limits(),
                        (entity, limits) -> ENTRY_BYTES + QUOTA_BYTES + strings(names(entity)))
                + growth(
                        before,
                        after,
                        image -> image.security().tokens().byId(),
                        (id, token) -> entry(id)
                                + string(token.owner())
                                + string(token.requester())
                                + strings(token.renewers()))
                + growth(
                        before,
                        after,
                        image -> image.security().apiTokens(),
                        (id, token) -> entry(id) + CREDENTIAL_BYTES + strings(token.texts()))
                + growth(
                        before,
                        after,
                        image -> image.dynamicConfigs().groups(),
                        (group, configs) -> entry(group) + configs(configs))
                + growth(
                        before,
                        after,
                        image -> image.dynamicConfigs().clientMetrics(),
                        (name, configs) -> entry(name) + configs(configs))
                + growth(
                        before,
                        after,
                        image -> image.dynamicConfigs().brokers(),
                        (id, configs) -> Math.max(0, configs(configs) - FREE_BROKER_CONFIG_BYTES))
                + growth(
                        before,
                        after,
                        ClusterImage::topicsById,
                        (id, topic) -> Math.max(0, configs(topic.overrides()) - FREE_TOPIC_CONFIG_BYTES))
                + growth(
                        before,
                        after,
                        image -> image.deletions().states().byTopic(),
                        (id, state) -> state.views().stream()
                                .mapToLong(MetadataFootprint::view)
                                .sum())
                + growth(before, after, image -> image.views().byId(), (id, view) -> view(view))
                + growth(
                        before,
                        after,
                        image -> image.mirrors().links(),
                        (name, link) -> entry(name) + configs(link.source()));
    }

    /** The names in a quota entity, without its defaults. */
    static List<String> names(QuotaEntity entity) {
        return entity.names().values().stream().flatMap(Optional::stream).toList();
    }

    private static <K, V> long growth(
            ClusterImage before,
            ClusterImage after,
            Function<ClusterImage, Map<K, V>> part,
            ToLongBiFunction<K, V> bytes) {
        return PersistentMap.copyOf(part.apply(after)).weightSince(PersistentMap.copyOf(part.apply(before)), bytes);
    }

    private static long view(ViewRegistration view) {
        return VIEW_BYTES
                + configs(view.overrides())
                + (long) FILTER_BYTES_PER_CHAR * view.filter().length();
    }

    private static long acls(List<AclEntry> acls) {
        long bytes = ENTRY_BYTES;
        for (AclEntry acl : acls) {
            bytes += ACL_BYTES + string(acl.pattern().name()) + string(acl.principal()) + string(acl.host());
        }
        return bytes;
    }

    private static long configs(Map<String, String> configs) {
        return strings(configs.keySet()) + strings(configs.values());
    }

    private static long entry(String key) {
        return ENTRY_BYTES + string(key);
    }

    private static long strings(Collection<String> texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += string(text);
        }
        return bytes;
    }

    private static long string(String text) {
        return STRING_BYTES + (long) text.length();
    }
}
