package io.millrace.feature.mirror.controller;

import io.millrace.common.TopicId;

/** A leader epoch observed at the source of a mirrored partition. Immutable. */
public record SourceLeaderEpoch(TopicId topicId, int partition, int leaderEpoch) {}
