package io.millrace.server.config;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.metadata.log.StandaloneClusterStore;
import io.millrace.server.adoption.KafkaMetadataLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the data directory of a container, and checks what Kafka left there. Changes nothing on disk. */
record Volumes(ProcessEnvironment process) {
    static final String DEFAULT_DIRECTORY = "/var/lib/millrace";

    /** Where Kafka's images keep data, depending on the image and on whether it was given any configs. */
    private static final List<String> KAFKA_DIRECTORIES =
            List.of("/var/lib/kafka/data", "/tmp/kafka-logs", "/tmp/kraft-combined-logs");

    /**
     * Returns the directory for a broker without {@code log.dirs}: the one that holds data, or else the one of Kafka's
     * that is a volume, or else the image's own.
     */
    Path defaultDirectory() throws ConfigException {
        Path own = process.path(DEFAULT_DIRECTORY);
        if (holdsData(own)) {
            return own;
        }
        List<Path> kafka = KAFKA_DIRECTORIES.stream().map(process::path).toList();
        List<Path> used = kafka.stream().filter(Volumes::holdsData).toList();
        if (used.size() > 1) {
            throw new ConfigException(
                    "Several directories hold data: " + used + ". Set KAFKA_LOG_DIRS to the ones to use.");
        }
        return used.stream()
                .findFirst()
                .or(() -> kafka.stream().filter(process.isVolume()).findFirst())
                .orElse(own);
    }

    /**
     * Returns the default directory if it holds a broker's data and the given ones do not. Earlier images ignored the
     * {@code log.dirs} of a config file, and an upgrade must not start empty.
     */
    Optional<Path> dataOutside(List<String> logDirs) throws ConfigException {
        return logDirs.stream().map(Path::of).anyMatch(Volumes::holdsData)
                ? Optional.empty()
                : Optional.of(defaultDirectory()).filter(StandaloneClusterStore::exists);
    }

    private static boolean holdsData(Path directory) {
        return Files.exists(directory.resolve("meta.properties"));
    }

    /** Checks that the broker can use its directories, before it writes to any of them. */
    void check(BrokerConfig config) throws ConfigException, IOException {
        List<Path> directories = Stream.concat(config.logDirs().stream(), config.metadataLogDir().stream())
                .filter(Files::isDirectory)
                .toList();
        if (!StandaloneClusterStore.exists(config.primaryLogDir())) {
            for (Path directory : directories) {
                requireWritable(directory);
                if (!config.cluster().isStandalone()) {
                    requireNoKafkaData(directory);
                }
            }
        }
        Optional<String> existing = DirectoryContents.inspect(List.of(config.primaryLogDir()), config.nodeId())
                .clusterId();
        Optional<String> wanted = config.cluster().initialId();
        if (existing.isPresent() && wanted.isPresent() && !existing.equals(wanted)) {
            process.warnings()
                    .accept("Ignoring the cluster ID " + wanted.get()
                            + ", because the existing data belongs to cluster " + existing.get() + ".");
        }
    }

    /** Only a standalone broker imports Kafka's data. */
    private static void requireNoKafkaData(Path directory) throws ConfigException, IOException {
        Optional<KafkaMetadataLog> log = KafkaMetadataLog.find(directory);
        if (log.isEmpty()) {
            return;
        }
        int nodes = log.get().nodeIds().size();
        String migrate = "Millrace on new volumes, and copy the data from the running Kafka with 'millrace migrate'.";
        if (nodes > 1) {
            throw new ConfigException("Cannot start on " + directory
                    + ": it belongs to a node of a Kafka cluster, and only"
                    + " the data of a single-node Kafka can be imported. Nothing was changed. Start " + migrate);
        }
        throw new ConfigException("Cannot start on " + directory + ": it holds the data of "
                + (nodes == 1 ? "a single-node Kafka" : "Kafka")
                + ", which only a standalone broker can import, but this node is configured for a cluster. Nothing was"
                + " changed. To start standalone, make this node the only voter in KAFKA_CONTROLLER_QUORUM_VOTERS, with the"
                + " roles broker,controller, set no replication factor above 1, and do not set MILLRACE_CLUSTER."
                + " Alternatively, start " + migrate);
    }

    /** Kafka's image runs as another user. An import that failed halfway would leave files of both. */
    private static void requireWritable(Path directory) throws ConfigException, IOException {
        Optional<Path> readOnly = Files.isWritable(directory)
                ? ForeignFiles.firstIn(directory, file -> !Files.isWritable(file))
                : Optional.of(directory);
        if (readOnly.isPresent()) {
            Object owner = Files.getAttribute(readOnly.get(), "unix:uid");
            throw new ConfigException(
                    "Cannot write to " + readOnly.get() + ", which belongs to user " + owner + ". Nothing was"
                            + " changed. Mount the volume writable, and run the container as its owner (--user " + owner
                            + ", or 'user:' in"
                            + " Compose). Alternatively, change the owner of all its files to the container's user, by default 10001.");
        }
    }
}
