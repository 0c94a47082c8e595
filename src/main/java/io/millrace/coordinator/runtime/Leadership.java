package io.millrace.coordinator.runtime;

import io.millrace.common.TopicId;

/** A leader epoch in which this broker leads a partition of an internal topic. Immutable. */
record Leadership(TopicId topicId, int leaderEpoch) {}
