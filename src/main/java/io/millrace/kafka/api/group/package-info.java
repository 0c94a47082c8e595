/** Handlers for consumer groups and their offsets. */
@NullMarked
package io.millrace.kafka.api.group;

import org.jspecify.annotations.NullMarked;
