/**
 * Lists and changes ACLs on behalf of a caller, for the Kafka API and for HTTP. Every method may be called on any
 * event loop; its future completes on the caller's context.
 */
@NullMarked
package io.millrace.metadata.access;

import org.jspecify.annotations.NullMarked;
