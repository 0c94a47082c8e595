/**
 * Imports the metadata of a Kafka data directory: replays Kafka's metadata log as Kafka does, and computes the
 * resulting changes to the cluster metadata. Pure.
 */
@NullMarked
package io.millrace.server.adoption;

import org.jspecify.annotations.NullMarked;
