package io.millrace.http.proxy;

import io.millrace.http.json.Range;

/** A partition in a request or a response. Immutable. */
public record NamedPartition(String topic, @Range(min = 0) int partition) {}
