/**
 * The interface through which the controller commits metadata changes, and the outcomes of a commit. Pure. May use
 * common and metadata.
 */
@NullMarked
package io.millrace.metadata.store;

import org.jspecify.annotations.NullMarked;
