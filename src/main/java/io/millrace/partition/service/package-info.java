/**
 * Produce, fetch and offset lookup for the partitions hosted on this broker. Every method may be called on any event
 * loop; its future completes on the caller's context.
 */
@NullMarked
package io.millrace.partition.service;

import org.jspecify.annotations.NullMarked;
