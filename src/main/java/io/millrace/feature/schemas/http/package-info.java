/**
 * The schema registry's HTTP API, with the paths, parameters, media types and error codes that Confluent's clients
 * expect. Reads are served from the local replica, which catches up first if it may be stale. Writes are forwarded to
 * the leader.
 */
@NullMarked
package io.millrace.feature.schemas.http;

import org.jspecify.annotations.NullMarked;
