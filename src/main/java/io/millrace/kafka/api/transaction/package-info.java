/** Handlers for transactions and producer IDs; see {@link io.millrace.kafka.api}. May depend on api and service. */
@NullMarked
package io.millrace.kafka.api.transaction;

import org.jspecify.annotations.NullMarked;
