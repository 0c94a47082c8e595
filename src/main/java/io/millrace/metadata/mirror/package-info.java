/**
 * A mirror link as the metadata stores it: its source, its options, and the names that it selects. Pure. May use common
 * and security.access.
 */
@NullMarked
package io.millrace.metadata.mirror;

import org.jspecify.annotations.NullMarked;
