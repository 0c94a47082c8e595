package io.millrace.fault;

import io.millrace.fault.churn.ChurnTopic;
import io.millrace.fault.power.AfterTheCut;
import io.millrace.fault.power.DiskDiary;
import io.millrace.fault.power.Loss;
import io.millrace.log.directory.LogDirectory;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.log.StandaloneClusterStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Looks after many power cuts for logs that the metadata does not know: the next start would take them for topics, and so bring back
 * deleted ones. Reads names only, and needs no node for it.
 */
final class UnknownLogs {
    private static final String JOURNAL = "millrace-metadata.journal";

    private UnknownLogs() {}

    /** Returns after how many cuts there were some, and prints them. */
    static int search(DiskDiary diary, int begun, int cuts, Path home, Random random) throws IOException {
        int found = 0;
        AfterTheCut after = AfterTheCut.withDiskPerDirectory(diary);
        for (int moment : random.ints(cuts, begun, diary.size()).sorted().toArray()) {
            after.moveTo(moment);
            Path left = Files.createTempDirectory(home, "cut");
            after.writeTo(left, Loss.SOME, random, UnknownLogs::isNeeded);
            List<String> unknown = in(left);
            if (!unknown.isEmpty()) {
                System.out.printf("UNKNOWN to the metadata after a cut at entry %s: %s%n", moment, unknown);
                found++;
            }
            PowerCuts.delete(left);
        }
        return found;
    }

    /** The metadata log and the topic IDs, without the many partitions of the topic that is never deleted. */
    private static boolean isNeeded(Path path) {
        boolean isLogDirectory = PowerCuts.LOG_DIRECTORIES.stream().anyMatch(path::endsWith);
        boolean isPartition =
                LogDirectory.parse(String.valueOf(path.getFileName())).isPresent();
        return !path.toString().contains("/" + ChurnTopic.SPREAD.topic() + "-")
                && (isLogDirectory || isPartition || path.endsWith(JOURNAL) || isTopicId(path));
    }

    private static boolean isTopicId(Path path) {
        return path.endsWith(PartitionMetadataFile.FILE_NAME)
                && LogDirectory.parse(String.valueOf(path.getName(path.getNameCount() - 2)))
                        .isPresent();
    }

    private static List<String> in(Path left) throws IOException {
        try (StandaloneClusterStore store = StandaloneClusterStore.open(
                        PowerCuts.logDirectories(left).get(0), 1);
                Stream<Path> names = Files.walk(left, 2)) {
            ClusterState state = store.state();
            return names.filter(Files::isDirectory)
                    .filter(directory -> LogDirectory.parse(
                                    directory.getFileName().toString())
                            .filter(partition -> !isKnown(state, directory))
                            .isPresent())
                    .map(directory -> directory.getFileName().toString())
                    .toList();
        }
    }

    private static boolean isKnown(ClusterState state, Path directory) {
        try {
            return PartitionMetadataFile.read(directory)
                    .map(id -> state.deletedTopics().containsKey(id)
                            || state.image().topic(id).isPresent())
                    .orElse(true); // One without an id holds nothing, and is removed.
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }
}
