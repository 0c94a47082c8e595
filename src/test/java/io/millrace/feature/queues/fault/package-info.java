/** Fault tests of share consumers, and the checker of their histories. */
@NullMarked
package io.millrace.feature.queues.fault;

import org.jspecify.annotations.NullMarked;
