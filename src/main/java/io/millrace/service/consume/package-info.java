/**
 * What the ways to consume over HTTP have in common: reads of a partition, hosted consumers, share consumers, queues,
 * and streams with and without a group.
 */
@NullMarked
package io.millrace.service.consume;

import org.jspecify.annotations.NullMarked;
