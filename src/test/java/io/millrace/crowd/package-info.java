/** Drives everything that a client can create to a large number, or to its bound, on brokers with a 256 MB heap. */
@NullMarked
package io.millrace.crowd;

import org.jspecify.annotations.NullMarked;
