/** Handlers for topics and partitions. */
@NullMarked
package io.millrace.kafka.api.topic;

import org.jspecify.annotations.NullMarked;
