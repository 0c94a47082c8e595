package io.millrace.feature.queues.http.model;

import java.util.List;

/** All DLQ topics. Immutable. */
public record DlqTopicList(List<DlqTopic> topics) {}
