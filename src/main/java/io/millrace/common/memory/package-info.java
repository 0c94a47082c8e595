/** Tracks and limits the heap that a broker holds on behalf of clients. Pure. */
@NullMarked
package io.millrace.common.memory;

import org.jspecify.annotations.NullMarked;
