package io.millrace.log.file;

import io.millrace.common.TopicId;
import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code partition.metadata} of a partition's directory, which holds its topic id. */
public final class PartitionMetadataFile {
    public static final String FILE_NAME = "partition.metadata";

    private static final Logger LOG = LoggerFactory.getLogger(PartitionMetadataFile.class);
    private static final Pattern PATTERN = Pattern.compile("version: 0\\Rtopic_id: (\\S+)\\s*");

    private PartitionMetadataFile() {}

    /** Returns empty if the file is missing or empty. Throws {@code CheckpointFile.Damaged} if it is malformed. */
    public static Optional<TopicId> read(Path directory) throws IOException {
        Path file = directory.resolve(FILE_NAME);
        String text;
        try {
            text = Files.readString(file);
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (CharacterCodingException notText) {
            throw new CheckpointFile.MalformedException(file + " is not a text file");
        }
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher matcher = PATTERN.matcher(text);
        Optional<TopicId> id = matcher.matches() ? TopicId.parse(matcher.group(1)) : Optional.empty();
        if (id.isEmpty()) {
            throw new CheckpointFile.MalformedException(file + " does not contain version 0 and a topic ID");
        }
        return id;
    }

    /** Returns {@link TopicId#ZERO} if the file is missing or cannot be read. */
    public static TopicId readIfValid(Path directory) {
        try {
            return read(directory).orElse(TopicId.ZERO);
        } catch (IOException unreadable) {
            LOG.warn("The topic ID of {} is unknown: {}", directory, unreadable.toString());
            return TopicId.ZERO;
        }
    }

    /**
     * Hard-links the file of another log of the topic. That needs no fsync, because the content is already durable. Sharing is safe
     * because the file is only ever replaced by a rename. Returns false if the other file is not intact, or the file system has no links.
     */
    public static boolean link(Path directory, TopicId topicId, Path sibling) throws IOException {
        if (!readIfValid(sibling).equals(topicId)) {
            return false;
        }
        try {
            Files.createLink(directory.resolve(FILE_NAME), sibling.resolve(FILE_NAME));
            return true;
        } catch (FileSystemException | UnsupportedOperationException noLink) {
            LOG.debug("Cannot link the topic ID of {} into {}", sibling, directory, noLink);
            return false;
        }
    }

    /** Writes and fsyncs the file. Its directory entry becomes durable when the directory is fsynced. */
    public static void write(Path directory, TopicId topicId) throws IOException {
        FileReplacement.write(directory.resolve(FILE_NAME), encode(topicId), FileReplacement.Durability.CONTENT);
    }

    public static ByteBuffer encode(TopicId topicId) {
        return StandardCharsets.UTF_8.encode("version: 0\ntopic_id: " + topicId);
    }
}
