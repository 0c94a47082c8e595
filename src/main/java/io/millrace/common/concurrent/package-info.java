/** Blocking waits with a timeout, the virtual threads of use cases, and limits on the time and the threads that background work uses. */
@NullMarked
package io.millrace.common.concurrent;

import org.jspecify.annotations.NullMarked;
