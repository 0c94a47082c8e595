/** Basic value types and checks that every other package may use. Pure. */
@NullMarked
package io.millrace.common;

import org.jspecify.annotations.NullMarked;
