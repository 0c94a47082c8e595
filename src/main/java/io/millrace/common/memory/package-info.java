/** Accounts for the heap that clients make a broker hold, and limits it. Pure. May use common. */
@NullMarked
package io.millrace.common.memory;

import org.jspecify.annotations.NullMarked;
