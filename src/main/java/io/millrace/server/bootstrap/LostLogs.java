package io.millrace.server.bootstrap;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.broker.RegisteredDirectories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The partitions that are offline after a broker's registration because it has lost their logs, and the disks that may have them. Immutable. */
public final class LostLogs {
    /** A message shows only the first names, and the many partitions of internal topics would hide the others. */
    static final Comparator<String> INTERNAL_LAST =
            Comparator.comparing((String name) -> name.startsWith("_")).thenComparing(Comparator.naturalOrder());

    private final int nodeId;
    private final Map<String, String> missingDirectories;
    private final List<PartitionId> offline = new ArrayList<>();
    private final List<String> unreplicated = new ArrayList<>();

    /**
     * Finds the partitions.
     *
     * @param image includes the registration
     * @param missingDirectories the last paths of the registered directories that are not online, by ID
     */
    public LostLogs(ClusterImage image, int nodeId, Map<String, String> missingDirectories) {
        this.nodeId = nodeId;
        this.missingDirectories = missingDirectories;
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (partition.awaitsLogOf(nodeId)) {
                    offline.add(new PartitionId(topic.id(), partition.partition()));
                    if (partition.replicas().size() == 1) {
                        unreplicated.add(topic.name() + "-" + partition.partition());
                    }
                }
            }
        }
        unreplicated.sort(INTERNAL_LAST);
    }

    /** Returns those that are still offline in a later image. */
    LostLogs in(ClusterImage image) {
        return offline.isEmpty() ? this : new LostLogs(image, nodeId, missingDirectories);
    }

    /** Returns what an operator must do about the partitions that have no other replica; empty if there are none. */
    public Optional<String> error() {
        if (unreplicated.isEmpty()) {
            return Optional.empty();
        }
        List<String> directories = missingDirectories.entrySet().stream()
                .map(missing -> missing.getValue() + " (ID " + missing.getKey() + ")")
                .toList();
        String remedy = directories.isEmpty()
                ? "Check log.dirs and that all disks are mounted, or restore the partition directories"
                : "Missing log directories: " + String.join(", ", directories) + ". Mount their disks, check log.dirs";
        return Optional.of(
                ("Keeping %s offline, because the only replica has lost its log: %s. %s, and restart the broker. If the"
                                + " records are permanently lost, accept the loss with 'millrace partition elect --unclean'")
                        .formatted(
                                DisplayFormat.count(unreplicated.size(), "partition"),
                                DisplayFormat.names(unreplicated),
                                remedy));
    }

    /**
     * Returns the directories in which a log must not be created. While a disk is awaited, the directory at its path may be the bare
     * mount point, and mounting the disk would hide the only replica of a new partition.
     *
     * @param image the current metadata
     */
    Set<Path> directoriesToAvoid(ClusterImage image, TopicPartition name, List<Path> online) {
        boolean atRisk = !missingDirectories.isEmpty()
                && image.topic(name.topic())
                        .flatMap(topic -> topic.partition(name.partition()))
                        .filter(partition ->
                                partition.hasLeader() && partition.replicas().size() == 1)
                        .isPresent()
                && offline.stream()
                        .anyMatch(id -> image.topic(id.topicId())
                                .flatMap(topic -> topic.partition(id.partition()))
                                .filter(partition -> partition.awaitsLogOf(nodeId))
                                .isPresent());
        return online.stream()
                .filter(path -> atRisk && missingDirectories.containsValue(path.toString()))
                .collect(Collectors.toSet());
    }

    /** Returns the online directories, and the missing ones for as long as a partition awaits them or their path is offline. */
    RegisteredDirectories directoriesToRegister(LogManager logs) {
        List<Path> online = logs.onlineDirectories();
        Set<String> offlinePaths = logs.configuredDirectories().stream()
                .filter(path -> !online.contains(path))
                .map(Path::toString)
                .collect(Collectors.toSet());
        Map<String, String> paths = new HashMap<>(missingDirectories);
        paths.values().removeIf(path -> offline.isEmpty() && !offlinePaths.contains(path));
        paths.putAll(DirectoryContents.scan(online).pathsById());
        return new RegisteredDirectories(nodeId, paths);
    }
}
