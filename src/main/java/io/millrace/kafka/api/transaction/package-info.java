/** Handlers for transactions and producer IDs; see {@link io.millrace.kafka.api}. */
@NullMarked
package io.millrace.kafka.api.transaction;

import org.jspecify.annotations.NullMarked;
