/** The quota HTTP API: configured quotas, their usage, and throttled clients. */
@NullMarked
package io.millrace.http.quota;

import org.jspecify.annotations.NullMarked;
