/** A production cluster that is set up, broken and repaired as the manual describes. */
@NullMarked
package io.millrace.fault.deploy;

import org.jspecify.annotations.NullMarked;
