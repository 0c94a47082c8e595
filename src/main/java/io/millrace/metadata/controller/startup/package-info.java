/**
 * The metadata changes that are decided before a broker serves clients: for a standalone startup, for unknown logs, and
 * after the loss of the quorum. Pure. May use common, metadata, metadata.controller, metadata.controller.replica,
 * metadata.controller.rollback and metadata.internaltopic.
 */
@NullMarked
package io.millrace.metadata.controller.startup;

import org.jspecify.annotations.NullMarked;
