package io.millrace.kafka.api.topic;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.jspecify.annotations.Nullable;

/**
 * Builds response entries for topics that are unknown to the caller. Kafka's classes keep these entries in a hash table
 * keyed by topic name. Entries with no name, or with crafted names, would collide, and a request with a few thousand of
 * them would block its event loop for minutes. Stateless.
 */
final class UnknownTopicResponses {
    private UnknownTopicResponses() {}

    static MetadataResponseTopic forMetadata(@Nullable String name, Uuid id) {
        MetadataResponseTopic topic = new MetadataResponseTopic() {
            @Override
            public int hashCode() {
                return System.identityHashCode(this);
            }

            @Override
            public boolean equals(@Nullable Object other) {
                return super.equals(other);
            }
        };
        return topic.setName(name).setTopicId(id);
    }

    static DeletableTopicResult forDeleteTopics(@Nullable String name, Uuid id) {
        DeletableTopicResult topic = new DeletableTopicResult() {
            @Override
            public int hashCode() {
                return System.identityHashCode(this);
            }

            @Override
            public boolean equals(@Nullable Object other) {
                return super.equals(other);
            }
        };
        return topic.setName(name).setTopicId(id);
    }
}
