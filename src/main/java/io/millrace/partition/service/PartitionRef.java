package io.millrace.partition.service;

import io.millrace.common.TopicId;

/**
 * A partition as identified in a client request.
 *
 * @param currentLeaderEpoch the leader epoch known to the client, or -1 if unspecified
 */
public record PartitionRef(TopicId topicId, String topic, int partition, int currentLeaderEpoch) {}
