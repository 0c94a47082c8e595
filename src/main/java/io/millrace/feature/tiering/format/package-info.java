/**
 * The data layout in remote storage: object names, manifests, object formats, and the rules by which a leader changes
 * them. Performs no I/O. Pure. May use common and metadata.
 */
@NullMarked
package io.millrace.feature.tiering.format;

import org.jspecify.annotations.NullMarked;
