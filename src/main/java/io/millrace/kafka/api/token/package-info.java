/** Handlers for delegation tokens. */
@NullMarked
package io.millrace.kafka.api.token;

import org.jspecify.annotations.NullMarked;
