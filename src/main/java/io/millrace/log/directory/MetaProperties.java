package io.millrace.log.directory;

import io.millrace.common.TopicId;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.CheckpointFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The {@code meta.properties} file, version 1, which identifies the cluster and broker that own a log directory.
 * Immutable.
 *
 * @param directoryId 22 characters of URL-safe base64, unique to each directory
 */
public record MetaProperties(String clusterId, int nodeId, String directoryId) {
    public static final String FILE_NAME = "meta.properties";

    /** Empty when the file is missing; {@code CheckpointFile.Damaged} when a property is missing or wrong. */
    static Optional<MetaProperties> read(Path directory) throws IOException {
        Path file = directory.resolve(FILE_NAME);
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IllegalArgumentException | CharacterCodingException notProperties) {
            throw new CheckpointFile.MalformedException(file + " is not a properties file");
        }
        String version = properties.getProperty("version");
        if (!"1".equals(version) && !MetaPropertiesWalMarker.VERSION.equals(version)) {
            throw new CheckpointFile.MalformedException(file + " does not have version=1");
        }
        String directoryId = required(file, properties, "directory.id");
        if (TopicId.parse(directoryId).isEmpty()) {
            throw new CheckpointFile.MalformedException(file + " has an invalid directory.id '" + directoryId + "'");
        }
        String nodeId = required(file, properties, "node.id");
        try {
            return Optional.of(new MetaProperties(
                    required(file, properties, "cluster.id"), Integer.parseInt(nodeId), directoryId));
        } catch (NumberFormatException notNumber) {
            throw new CheckpointFile.MalformedException(file + " has node.id '" + nodeId + "', which is not a number");
        }
    }

    private static String required(Path file, Properties properties, String key)
            throws CheckpointFile.MalformedException {
        String value = properties.getProperty(key);
        if (value == null || value.isEmpty()) {
            throw new CheckpointFile.MalformedException(file + " has no " + key);
        }
        return value;
    }

    /** Writes and fsyncs the file. */
    void write(Path directory) throws IOException {
        FileReplacement.write(directory.resolve(FILE_NAME), encode(), FileReplacement.Durability.FULL);
    }

    public ByteBuffer encode() {
        return StandardCharsets.UTF_8.encode(
                "version=1\ncluster.id=" + clusterId + "\nnode.id=" + nodeId + "\ndirectory.id=" + directoryId + "\n");
    }
}
