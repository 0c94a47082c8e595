/** Reads keys and certificates in the common formats, and provides a CA that issues them. Pure. May use common. */
@NullMarked
package io.millrace.security.keys;

import org.jspecify.annotations.NullMarked;
