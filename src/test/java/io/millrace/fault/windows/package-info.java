/** Runs a broker on a file system that has the restrictions of Windows. */
@NullMarked
package io.millrace.fault.windows;

import org.jspecify.annotations.NullMarked;
