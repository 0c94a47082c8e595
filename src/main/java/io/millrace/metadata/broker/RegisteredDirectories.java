package io.millrace.metadata.broker;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The log directories of a broker, by the {@code directory.id} in their {@code meta.properties} (KIP-858). They are stored as the
 * configs of {@link ClusterImage#LOG_DIRECTORIES}. Immutable.
 *
 * @param pathsById where each directory was last seen; empty if the broker has not recorded any
 */
public record RegisteredDirectories(int nodeId, Map<String, String> pathsById) {
    private static final String SEPARATOR = "/";

    public RegisteredDirectories {
        pathsById = Collections.unmodifiableMap(new TreeMap<>(pathsById));
    }

    /** A broker that was removed from the cluster, or that was restored from remote storage, has no directories. */
    public static RegisteredDirectories of(ClusterImage image, int nodeId) {
        BrokerRegistration broker = image.brokers().get(nodeId);
        Map<String, String> paths = new HashMap<>();
        if (broker != null && !broker.incarnation().equals(BrokerRegistration.RESTORED)) {
            String prefix = nodeId + SEPARATOR;
            entries(image).forEach((key, path) -> {
                if (key.startsWith(prefix)) {
                    paths.put(key.substring(prefix.length()), path);
                }
            });
        }
        return new RegisteredDirectories(nodeId, paths);
    }

    /** Returns the last paths of the directories that are not among these IDs, by ID. */
    public Map<String, String> missingFrom(Set<String> ids) {
        Map<String, String> missing = new TreeMap<>(pathsById);
        missing.keySet().removeAll(ids);
        return missing;
    }

    /** Returns the change, if any, that records these directories. It also forgets those of removed brokers. */
    public List<MetadataChange> changesTo(ClusterImage image) {
        Map<String, String> entries = new HashMap<>();
        for (int broker : image.brokers().keySet()) {
            (broker == nodeId ? this : of(image, broker))
                    .pathsById.forEach((id, path) -> entries.put(broker + SEPARATOR + id, path));
        }
        return entries.equals(entries(image))
                ? List.of()
                : List.of(new MetadataChange.BrokerConfigChanged(ClusterImage.LOG_DIRECTORIES, entries));
    }

    private static Map<String, String> entries(ClusterImage image) {
        return image.dynamicConfigs().brokers().getOrDefault(ClusterImage.LOG_DIRECTORIES, Map.of());
    }
}
