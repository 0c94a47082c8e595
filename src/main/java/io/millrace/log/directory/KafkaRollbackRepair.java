package io.millrace.log.directory;

import io.millrace.common.TopicId;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.file.PartitionMetadataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Repairs logs that Kafka has run on again after a rollback. Kafka renames the partitions of topics that it does not
 * know, from {@code orders-0} to {@code orders-0.<hex>-stray}. It also resumes from its own last leader epochs, which
 * drops later epochs from the checkpoint. Stateless.
 */
public final class KafkaRollbackRepair {
    private static final Pattern NAME = Pattern.compile("\\S*-(\\d{1,10})\\.[0-9a-f]{32}-stray");

    private KafkaRollbackRepair() {}

    /**
     * Restores the names of stray partition directories, unless another directory has taken the name.
     *
     * @param known the names of the existing topics, by ID
     * @return the partition directories
     */
    public static List<Path> restoreStrays(List<Path> logDirectories, Map<TopicId, String> known) throws IOException {
        List<Path> back = new ArrayList<>();
        for (Path logDirectory : logDirectories) {
            int before = back.size();
            for (Path stray : strays(logDirectory)) {
                Optional<Path> own = originalPath(stray, known).filter(Files::notExists);
                if (own.isPresent()) {
                    back.add(Files.move(stray, own.get()));
                }
            }
            if (back.size() > before) {
                FileReplacement.fsync(logDirectory);
            }
        }
        return back;
    }

    private static Optional<Path> originalPath(Path stray, Map<TopicId, String> known) throws IOException {
        Matcher name = NAME.matcher(stray.getFileName().toString());
        return PartitionMetadataFile.read(stray)
                .map(known::get)
                .filter(topic -> name.matches())
                .map(topic -> stray.resolveSibling(topic + '-' + name.group(1)));
    }

    /**
     * Deletes the leader epoch checkpoints, which may lack the latest epochs and so make valid records look corrupt.
     * They are rebuilt from the records when the logs are loaded.
     */
    public static void deleteEpochCheckpoints(List<Path> logDirectories) throws IOException {
        for (Path logDirectory : logDirectories) {
            for (Path partition : children(logDirectory)) {
                if (LogDirectory.parse(partition.getFileName().toString()).isPresent()
                        && !LogDirectory.isKafkaMetadataLog(partition)) {
                    Files.deleteIfExists(partition.resolve(LeaderEpochCache.FILE_NAME));
                }
            }
        }
    }

    private static List<Path> strays(Path logDirectory) throws IOException {
        return children(logDirectory).stream()
                .filter(child -> NAME.matcher(child.getFileName().toString()).matches())
                .toList();
    }

    /** Lists only directories, because a regular file may be named like a partition. */
    private static List<Path> children(Path logDirectory) throws IOException {
        if (!Files.isDirectory(logDirectory)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(logDirectory)) {
            return children.filter(Files::isDirectory).toList();
        }
    }
}
