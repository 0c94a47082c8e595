package io.millrace.service;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a client can do over both protocols. Each method returns the broker's verdict. */
interface Operations {
    /** The explanation is not compared. */
    record Verdict(boolean accepted, String explanation) {}

    Verdict createTopic(String name, int partitions, int replicas, Map<String, String> configs, boolean dryRun);

    Verdict addPartitions(String topic, int count, boolean dryRun);

    Verdict deleteTopic(String name);

    /** A null value removes the config. */
    Verdict alterTopicConfig(String topic, String key, @Nullable String value);

    Verdict alterGroupConfig(String group, String key, @Nullable String value);

    Verdict produce(String topic, int partition, long timestampMs, byte @Nullable [] key, byte @Nullable [] value);

    Verdict commit(String group, String topic, int partition, long offset, String metadata);

    /** The target is {@code earliest}, {@code latest}, {@code offset} or {@code timestamp}. */
    Verdict reset(String group, String topic, int partition, String target, long number);

    Verdict deleteGroup(String group);
}
