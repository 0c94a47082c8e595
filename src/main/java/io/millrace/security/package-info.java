/** Authentication, authorization, certificates, quotas and the audit log, independent of any protocol. */
@NullMarked
package io.millrace.security;

import org.jspecify.annotations.NullMarked;
