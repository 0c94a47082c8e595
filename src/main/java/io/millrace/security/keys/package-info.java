/**
 * Reads keys and certificates in the common formats, and provides a CA that issues them. Pure: depends only on {@code
 * common} and the JDK.
 */
@NullMarked
package io.millrace.security.keys;

import org.jspecify.annotations.NullMarked;
