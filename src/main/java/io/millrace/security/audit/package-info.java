/**
 * The audit log, which records who did what as Open Cybersecurity Schema Framework (OCSF) events. Repeats are
 * aggregated, queues are bounded, and dropped events are counted. Pure: request handlers record actions here, and sinks
 * drain the events. May use common, security.access and security.keys.
 */
@NullMarked
package io.millrace.security.audit;

import org.jspecify.annotations.NullMarked;
