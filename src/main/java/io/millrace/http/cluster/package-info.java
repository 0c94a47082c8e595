/**
 * Routes HTTP requests over {@code cluster.rpc} to the partitions and groups of other brokers, so that a client can send any
 * request to any broker.
 */
@NullMarked
package io.millrace.http.cluster;

import org.jspecify.annotations.NullMarked;
