/**
 * Metadata changes that clients request: topics, configs, reassignments and internal topics. Every method may be called
 * on any event loop; its future completes on the caller's context.
 */
@NullMarked
package io.millrace.metadata.service;

import org.jspecify.annotations.NullMarked;
