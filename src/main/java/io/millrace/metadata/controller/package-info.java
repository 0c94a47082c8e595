/**
 * The controller logic behind all metadata changes: client commands, leader elections and ISR changes, reassignments,
 * and background reconciliation. Pure. May use common, metadata, metadata.config, metadata.delta,
 * metadata.internaltopic, metadata.mirror, metadata.quorum and metadata.topic.
 */
@NullMarked
package io.millrace.metadata.controller;

import org.jspecify.annotations.NullMarked;
