/** Delivers audit events to the internal topic and to the audit log file. */
@NullMarked
package io.millrace.monitoring.audit;

import org.jspecify.annotations.NullMarked;
