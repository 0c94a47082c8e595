/**
 * Use cases without wire types, called by the Kafka API and by HTTP. Every method may be called on any event loop; its
 * future completes on the caller's context.
 */
@NullMarked
package io.millrace.metadata.access;

import org.jspecify.annotations.NullMarked;
