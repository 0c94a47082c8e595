package io.millrace.metadata.controller;

import io.millrace.common.TopicId;
import java.util.Optional;

/**
 * A command to restore a soft-deleted topic. Immutable.
 *
 * @param id selects among deleted topics with the same name; if empty, the most recently deleted one
 * @param newName the name to restore it under, if different
 */
public record RestoreTopic(String name, Optional<TopicId> id, Optional<String> newName) {}
