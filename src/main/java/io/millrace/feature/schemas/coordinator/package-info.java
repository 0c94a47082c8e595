/**
 * The schema registry, a replicated state machine backed by {@code _schemas}: subjects, their versions and schema IDs,
 * configs and modes. Records use the format of Confluent's registry, so the topic can be migrated in both directions.
 * Schemas are not interpreted here: texts are compared by hash and stay in the log. Pure. May use common, coordinator
 * and feature.schemas.type.
 */
@NullMarked
package io.millrace.feature.schemas.coordinator;

import org.jspecify.annotations.NullMarked;
