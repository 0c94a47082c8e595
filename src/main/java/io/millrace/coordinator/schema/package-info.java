/**
 * The schema registry as a replicated state machine over {@code _schemas}: which schemas are registered under which subject, with
 * their ids and versions, and what applies to a subject. Records have the format of Confluent's registry, so that the topic can be
 * taken over from one and given back. What a schema means is not known here: texts are compared by their hash, and stay in the log.
 * Pure. May use coordinator, schema, common and common.memory.
 */
@NullMarked
package io.millrace.coordinator.schema;

import org.jspecify.annotations.NullMarked;
