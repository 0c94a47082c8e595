package io.millrace.partition.service;

/** The result of an append to one partition. Immutable. Times are -1 if the producer's timestamps are kept. */
public record AppendReply(long baseOffset, long logAppendTimeMs, long logStartOffset) {}
