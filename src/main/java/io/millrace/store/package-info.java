/**
 * The data layout in remote storage: object names, manifests, object formats, and the rules by which a leader changes
 * them. Performs no I/O. May use cluster and common.
 */
@NullMarked
package io.millrace.store;

import org.jspecify.annotations.NullMarked;
