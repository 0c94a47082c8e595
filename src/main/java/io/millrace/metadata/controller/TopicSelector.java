package io.millrace.metadata.controller;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import java.util.Optional;

/** Identifies a topic in a command, by name or by ID. Immutable. */
public sealed interface TopicSelector {
    /** Selects a topic by name. */
    record ByName(String name) implements TopicSelector {}

    /** Selects a topic by ID. */
    record ById(TopicId id) implements TopicSelector {}

    /** Looks up the topic in an image. */
    default Optional<TopicRegistration> find(ClusterImage image) {
        return switch (this) {
            case ByName(String name) -> image.topic(name);
            case ById(TopicId id) -> image.topic(id);
        };
    }
}
