/** Connects the index and the delivery to partitions, other brokers and a thread. */
@NullMarked
package io.millrace.feature.schedules.runtime;

import org.jspecify.annotations.NullMarked;
