package io.millrace.metadata.topic;

import io.millrace.metadata.ClusterImage;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the topics that a caller may not describe in messages, including restorable ones. Confined to one request. */
public final class HiddenTopics {
    public static final String WITHHELD = "The details name a topic or group that you may not describe.";

    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9._-]+");
    private static final Pattern PARTITION = Pattern.compile("-\\d+(\\..*)?$");

    private final ClusterImage image;
    private final Access access;
    private final Set<String> deletedTopics;

    public HiddenTopics(ClusterImage image, Access access) {
        this.image = image;
        this.access = access;
        this.deletedTopics = image.deletions().restorable().values().stream()
                .map(deleted -> deleted.topic().name())
                .collect(Collectors.toSet());
    }

    /** Returns whether a topic of this name exists, and is hidden. */
    public boolean contains(String name) {
        return (image.topic(name).isPresent() || deletedTopics.contains(name))
                && !access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, name);
    }

    public boolean areNamedIn(String message) {
        return WORD.matcher(message).results().map(MatchResult::group).anyMatch(this::isTopicOrPartition);
    }

    /** Returns the message, or {@link #WITHHELD} if it names a hidden topic. */
    public String withhold(String message) {
        return areNamedIn(message) ? WITHHELD : message;
    }

    public List<String> withhold(List<String> messages) {
        return messages.stream().map(this::withhold).distinct().toList();
    }

    /** The word may end a sentence, or be the name of a partition's directory. */
    private boolean isTopicOrPartition(String word) {
        return contains(word)
                || (word.endsWith(".") && contains(word.substring(0, word.length() - 1)))
                || contains(PARTITION.matcher(word).replaceFirst(""));
    }
}
