/**
 * The consumer groups that this broker coordinates, and lag monitoring. Every method may be called on any event loop;
 * its future completes on the caller's context.
 */
@NullMarked
package io.millrace.coordinator.group.service;

import org.jspecify.annotations.NullMarked;
